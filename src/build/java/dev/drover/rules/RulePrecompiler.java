package dev.drover.rules;

import dev.drover.format.DurableFiles;
import dev.drover.rules.compiler.CompiledRules;
import dev.drover.rules.compiler.PackagedOutlines;
import dev.drover.rules.compiler.RuleCompiler;
import dev.drover.rules.compiler.RuleParts;
import dev.drover.rules.source.InvalidRulesException;
import dev.drover.rules.source.RuleFolder;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.MessageDigest;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.Callable;
import java.util.concurrent.Future;
import java.util.concurrent.FutureTask;
import java.util.stream.Stream;
import org.kie.api.KieBase;

/**
 * Compiles the rules directory into the jar during the build, and generates the methods of records.
 */
public final class RulePrecompiler {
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
    List<String> models = List.of();
    Set<String> classNames = Set.of();
    Map<String, List<String>> ruleNames = new TreeMap<>();
    Future<byte[]> outlines = null;
    if (folder != null) {
      outlines = inBackground(() -> PackagedOutlines.encode(folder));
      CompiledRules compiled = compile(folder);
      models = compiled.modelClasses();
      classNames = compiled.classes().keySet();
      rulesHash = models.isEmpty() ? "" : rulesHash;
      if (!models.isEmpty()) {
        ruleNames.putAll(compiled.ruleNames());
        new RuleParts(folder)
            .declaredFacts()
            .values()
            .forEach(type -> ruleNames.put(RuleParts.hash(type), List.of()));
      }
      for (Map.Entry<String, byte[]> entry : compiled.classes().entrySet()) {
        Path file = classes.resolve(entry.getKey().replace('.', '/') + ".class");
        Files.createDirectories(file.getParent());
        Files.write(file, entry.getValue());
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
    Files.writeString(classListFile, String.join("\n", classNames));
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
   * Compiles the rules. If they are invalid, the build continues without them, because tests and
   * users get the same error with more detail.
   */
  private static CompiledRules compile(RuleFolder folder) {
    try {
      return RuleCompiler.compile(folder);
    } catch (InvalidRulesException problems) {
      System.err.println(problems.getMessage());
      return CompiledRules.NONE;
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
