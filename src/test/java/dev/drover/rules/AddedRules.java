package dev.drover.rules;

import java.io.IOException;
import java.util.Map;

/**
 * Contains rules that tests add to the shipped ones. Tests share them, because the first use of new
 * rules takes long, and compiled rules are kept.
 */
public final class AddedRules {
  /** Fires without end if a node has the attribute {@code rack}. */
  private static final String ENDLESS =
      """
      // A rule that reads what it concludes.

      import dev.drover.model.fact.*;

      rule "One more failure follows each failure"
      when
        FencingFailed($n : node, $times : times)
      then
        insertLogical(new FencingFailed($n, $times + 1));
      end

      rule "A node in a rack has failed once"
      when
        NodeAttribute($n : node, name == "rack")
      then
        insertLogical(new FencingFailed($n, 1));
      end
      """;

  /** Bans the services {@code web} and {@code ctzservice} from all nodes but {@code a}. */
  private static final String ONLY_ON_A =
      """
      // Allows two services on one node only.

      import dev.drover.model.fact.*;

      rule "web and ctzservice run nowhere but on a"
      when
        Resource($r : id, id == "web" || id == "ctzservice")
        Node($n : id, name != "a")
      then
        insertLogical(new Ban($r, $n, "a test"));
      end
      """;

  private AddedRules() {}

  /** Returns the built-in rules, and some that never stop firing if a node has a rack. */
  public static Map<String, String> withEndlessRules() throws IOException {
    Map<String, String> rules = ShippedRules.files();
    rules.put("1-assess/endless.drl", ENDLESS);
    return rules;
  }

  /** Returns the built-in rules with both additions, which do not affect each other. */
  public static Map<String, String> withShippedRules() throws IOException {
    Map<String, String> rules = withEndlessRules();
    rules.put("3-score/own.drl", ONLY_ON_A);
    return rules;
  }
}
