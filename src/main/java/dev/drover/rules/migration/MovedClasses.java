package dev.drover.rules.migration;

import dev.drover.rules.compiler.ShadowedFacts;
import dev.drover.rules.source.RuleFolder;
import dev.drover.rules.source.RuleFolder.RuleFile;
import dev.drover.rules.source.RuleSourceText;
import java.util.List;
import java.util.Set;
import java.util.regex.MatchResult;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/** Corrects the imports of classes that release 0.7.0 had in another package of the model. */
final class MovedClasses {
  private static final String PACKAGE = "dev.drover.model.signer.";
  private static final String FORMER_PACKAGE = "dev\\.drover\\.model\\.(?:config|plan|status)\\.";
  private static final String NAMES =
      "\\b(HandoverWait|KeyEndpoint|KeyFormat|KeyMistake|OtherSignerCodes|SignerConfig|SignerRecord|ValidatorKey)\\b";

  private static final Pattern QUALIFIED = Pattern.compile(FORMER_PACKAGE + NAMES);
  private static final Pattern UNQUALIFIED = Pattern.compile("(?<![$.])" + NAMES);
  private static final Pattern WHOLE_PACKAGE = Pattern.compile(FORMER_PACKAGE + "\\*");

  private MovedClasses() {}

  static void requalify(UserFiles files, List<RuleEdit> edits) {
    for (RuleFile file : files.rules().files()) {
      TextEdits names = new TextEdits(file);
      for (MatchResult name : QUALIFIED.matcher(names.code()).results().toList()) {
        names.add(name.start(), name.group(), PACKAGE + name.group(1));
      }
      files.update(names.apply(edits));
    }
    if (lacksImport(files.rules())) {
      for (RuleFile file : files.rules().files()) {
        TextEdits imports = new TextEdits(file);
        Matcher whole = WHOLE_PACKAGE.matcher(imports.code());
        if (whole.find()) {
          imports.add(whole.start(), whole.group(), PACKAGE + "*; import " + whole.group());
        }
        files.update(imports.apply(edits));
      }
    }
  }

  /** An import applies to all files. */
  private static boolean lacksImport(RuleFolder rules) {
    Set<String> declared = ShadowedFacts.findDeclaredNames(rules);
    String code =
        rules.files().stream()
            .map(file -> new RuleSourceText(file.text()).code())
            .collect(Collectors.joining("\n"));
    return !code.contains(PACKAGE + "*")
        && UNQUALIFIED
            .matcher(code)
            .results()
            .map(MatchResult::group)
            .anyMatch(name -> !declared.contains(name) && !code.contains(PACKAGE + name));
  }
}
