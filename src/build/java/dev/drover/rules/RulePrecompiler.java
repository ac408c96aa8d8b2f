package dev.drover.rules;

import dev.drover.format.DurableFiles;
import dev.drover.rules.PrecompiledRules.ModelClass;
import dev.drover.rules.compiler.CompiledRules;
import dev.drover.rules.compiler.PackagedOutlines;
import dev.drover.rules.compiler.RuleCompiler;
import dev.drover.rules.compiler.RuleParts;
import dev.drover.rules.source.InvalidRulesException;
import dev.drover.rules.source.RuleFolder;
import dev.drover.rules.source.StageNames;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.MessageDigest;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.Callable;
import java.util.concurrent.Future;
import java.util.concurrent.FutureTask;
import java.util.stream.Stream;
import org.kie.api.KieBase;

/**
 * Compiles the rules directory into the jar during the build, and generates the methods of records.
 */
public final class RulePrecompiler {
  private record Compilation(List<String> stages, CompiledRules rules) {}

  private RulePrecompiler() {}

  /**
   * Compiles the rules, unless their classes are up to date.
   *
   * @param args the rules directory, which need not exist, and the directory of classes; the
   *     directory of sources
   */
  public static void main(String[] args) throws Exception {
    Path classes = Path.of(args[1]);
    RecordMethodGenerator.generate(classes);
    FactDescriptionGenerator.generate(Path.of(args[2]), classes);
    precompile(Path.of(args[0]), classes);
  }

  static void precompile(Path rulesDir, Path classes) throws Exception {
    String compatibilityHash =
        hashClasses(classes, List.of("dev/drover/model", "dev/drover/rules"));
    RuleFolder folder = Files.isDirectory(rulesDir) ? RuleFolder.read(rulesDir) : null;
    String rulesHash = folder == null ? "" : folder.hash(compatibilityHash);
    Path listFile = classes.resolve(PrecompiledRules.LIST_RESOURCE);
    Path classListFile = classes.resolve(RuleClassPreloader.CLASS_LIST_RESOURCE);
    if (Files.exists(classListFile)
        && Files.exists(listFile)
        && Files.readString(listFile).startsWith(compatibilityHash + "\n" + rulesHash + "\n")) {
      return;
    }
    Path generatedFolder = classes.resolve(RuleCompiler.DRL_PACKAGE.replace('.', '/'));
    DurableFiles.deleteWithoutSync(generatedFolder);
    List<ModelClass> models = new ArrayList<>();
    Set<String> preloadedClasses = new TreeSet<>();
    Map<String, List<String>> ruleNames = new TreeMap<>();
    Future<byte[]> outlines = null;
    if (folder != null) {
      outlines = inBackground(() -> PackagedOutlines.encode(folder));
      RuleParts parts = new RuleParts(folder);
      for (Compilation compilation : compile(parts)) {
        CompiledRules compiled = compilation.rules;
        compiled
            .modelClasses()
            .forEach(name -> models.add(new ModelClass(name, compilation.stages)));
        ruleNames.putAll(compiled.ruleNames());
        writeClasses(compiled, classes);
        if (compilation.stages.stream().noneMatch(StageNames::onlyReports)) {
          preloadedClasses.addAll(compiled.classes().keySet());
        }
      }
      if (models.isEmpty()) {
        rulesHash = "";
        ruleNames.clear();
      } else {
        parts
            .declaredFacts()
            .values()
            .forEach(type -> ruleNames.put(RuleParts.hash(type), List.of()));
      }
    }
    Files.createDirectories(listFile.getParent());
    Path outlineFile = classes.resolve(PackagedOutlines.RESOURCE);
    Path sourceFile = classes.resolve(PrecompiledRules.SOURCE_RESOURCE);
    if (folder == null || outlines == null || models.isEmpty()) {
      Files.deleteIfExists(outlineFile);
      Files.deleteIfExists(sourceFile);
    } else {
      Files.write(outlineFile, outlines.get());
      Files.write(sourceFile, folder.toBytes());
    }
    Files.writeString(classListFile, String.join("\n", preloadedClasses));
    Files.writeString(
        listFile,
        new PrecompiledRules(
                compatibilityHash, rulesHash, PrecompiledRules.encode(ruleNames), models)
            .toText());
  }

  /** Lets another core do some work while the rules are compiled. */
  private static <T> Future<T> inBackground(Callable<T> work) {
    FutureTask<T> task = new FutureTask<>(work);
    new Thread(task, "precompiler").start();
    return task;
  }

  /**
   * Compiles the stages of a decision together, and each other stage on its own, so that a command
   * loads only what it needs. If the rules are invalid, the build continues without them, because
   * tests and users get the same error with more detail.
   */
  private static List<Compilation> compile(RuleParts parts) {
    List<List<String>> groups = new ArrayList<>();
    List<String> stages = parts.folder().stages();
    groups.add(stages.stream().filter(stage -> !StageNames.onlyReports(stage)).toList());
    stages.stream().filter(StageNames::onlyReports).map(List::of).forEach(groups::add);
    try {
      return groups.stream()
          .map(group -> new Compilation(group, RuleCompiler.compileStages(parts, group)))
          .toList();
    } catch (InvalidRulesException problems) {
      System.err.println(problems.getMessage());
      return List.of();
    }
  }

  private static void writeClasses(CompiledRules compiled, Path classes) throws IOException {
    for (Map.Entry<String, byte[]> entry : compiled.classes().entrySet()) {
      Path file = classes.resolve(entry.getKey().replace('.', '/') + ".class");
      Files.createDirectories(file.getParent());
      Files.write(file, entry.getValue());
    }
  }

  private static String hashClasses(Path classes, List<String> packages) throws Exception {
    MessageDigest digest = MessageDigest.getInstance("SHA-256");
    String drools = String.valueOf(KieBase.class.getPackage().getImplementationVersion());
    digest.update(drools.getBytes(StandardCharsets.UTF_8));
    try (InputStream code = RulePrecompiler.class.getResourceAsStream("RulePrecompiler.class")) {
      digest.update(Objects.requireNonNull(code).readAllBytes());
    }
    for (String name : packages) {
      Path folder = classes.resolve(name);
      if (Files.isDirectory(folder)) {
        try (Stream<Path> found = Files.walk(folder)) {
          for (Path file : found.filter(Files::isRegularFile).sorted().toList()) {
            digest.update(classes.relativize(file).toString().getBytes(StandardCharsets.UTF_8));
            digest.update(Files.readAllBytes(file));
          }
        }
      }
    }
    return HexFormat.of().formatHex(digest.digest());
  }
}
