package dev.drover.rules.compiler;

import dev.drover.rules.source.RuleFolder;
import dev.drover.rules.source.RuleFolder.RuleFile;
import dev.drover.rules.source.RuleSourceText;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.drools.drl.ast.descr.BaseDescr;
import org.drools.drl.ast.descr.RuleDescr;

/** Finds the text of the conditions of rules. */
public final class RuleConditions {
  /**
   * A condition as it is written.
   *
   * @param line its line in the file, from 1
   * @param text its text on one line
   */
  public record WrittenCondition(int line, String text) {}

  private RuleConditions() {}

  /** Returns the conditions of each rule in their order, by the name of the rule. */
  public static Map<String, List<WrittenCondition>> read(RuleFolder folder) {
    Map<String, List<WrittenCondition>> conditions = new HashMap<>();
    RuleCompiler.forEachFile(
        DeclaredFacts.removeFrom(folder),
        (file, parsed) -> {
          RuleSourceText source = new RuleSourceText(file.text());
          for (RuleDescr rule : parsed.getRules()) {
            List<WrittenCondition> written = new ArrayList<>();
            for (BaseDescr condition : rule.getLhs().getDescrs()) {
              int line = source.line(condition.getStartCharacter());
              written.add(new WrittenCondition(line, textOf(condition, file)));
            }
            conditions.put(rule.getName(), written);
          }
        });
    return conditions;
  }

  /** Returns the text of a condition on one line. */
  static String textOf(BaseDescr condition, RuleFile file) {
    String text =
        file.text().substring(condition.getStartCharacter(), condition.getEndCharacter() + 1);
    return text.strip().replaceAll("\\s+", " ");
  }
}
