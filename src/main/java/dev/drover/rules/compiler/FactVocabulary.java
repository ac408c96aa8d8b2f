package dev.drover.rules.compiler;

import dev.drover.rules.source.RuleFolder;
import java.io.IOException;
import java.lang.reflect.Method;
import java.lang.reflect.Modifier;
import java.lang.reflect.RecordComponent;
import java.net.JarURLConnection;
import java.net.URISyntaxException;
import java.net.URL;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.Enumeration;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.jar.JarEntry;
import java.util.jar.JarFile;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Lists the facts and members that rules can use. It serves to explain wrong names, and to complete
 * names in an editor.
 */
public final class FactVocabulary {
  private static final String MODEL_FOLDER = "dev/drover/model";
  private static final String MODEL_PACKAGE = "dev.drover.model.";
  private static final String CLASS_SUFFIX = ".class";

  /** Listed once, because that reads the directory of the whole jar. */
  private static @Nullable FactVocabulary model;

  /** The binary name of each class by its simple name. */
  private final Map<String, String> classes;

  private final ClassLoader classLoader;

  private FactVocabulary(Map<String, String> classes, ClassLoader classLoader) {
    this.classes = classes;
    this.classLoader = classLoader;
  }

  /** Lists the classes of the model; the vocabulary is empty if they cannot be listed. */
  public static synchronized FactVocabulary ofModel() {
    if (model == null || model.classes.isEmpty()) {
      model = ofModel(FactVocabulary.class.getClassLoader());
    }
    return model;
  }

  /** Lists the classes of the model, and the valid declarations of a directory. */
  public static FactVocabulary of(RuleFolder folder) {
    return ofModel().with(DeclaredFacts.compile(folder, new ArrayList<>()));
  }

  /** Lists the classes of the model that a class loader finds. */
  static FactVocabulary ofModel(ClassLoader classLoader) {
    Map<String, String> classes = new TreeMap<>();
    try {
      Enumeration<URL> folders = classLoader.getResources(MODEL_FOLDER);
      while (folders.hasMoreElements()) {
        listFiles(folders.nextElement()).forEach(file -> addClass(file, classes));
      }
    } catch (IOException | URISyntaxException unreadable) {
      classes.clear();
    }
    return new FactVocabulary(classes, classLoader);
  }

  /**
   * Returns a vocabulary that also contains facts that rules declare.
   *
   * @param declaredFacts the bytes of each class by its binary name
   */
  FactVocabulary with(Map<String, byte[]> declaredFacts) {
    if (declaredFacts.isEmpty()) {
      return this;
    }
    Map<String, String> all = new TreeMap<>(classes);
    declaredFacts
        .keySet()
        .forEach(name -> all.put(name.substring(name.lastIndexOf('.') + 1), name));
    return new FactVocabulary(all, new RuleClassLoader(declaredFacts, classLoader));
  }

  /** Returns a vocabulary that also contains some types outside the model. */
  public FactVocabulary withTypes(Collection<Class<?>> types) {
    Map<String, String> all = new TreeMap<>(classes);
    types.forEach(type -> all.putIfAbsent(type.getSimpleName(), type.getName()));
    return new FactVocabulary(all, classLoader);
  }

  /** Returns a class loader that finds all facts. */
  ClassLoader classLoader() {
    return classLoader;
  }

  /** Returns the simple names of all facts and of the types of their members. */
  public Set<String> typeNames() {
    return Collections.unmodifiableSet(classes.keySet());
  }

  /** Returns whether a rule file declares a fact of this name. */
  public boolean isDeclared(String type) {
    return (RuleCompiler.DRL_PACKAGE + "." + type).equals(classes.get(type));
  }

  /** Returns the line that imports a type; empty if there is no such type. */
  Optional<String> importLine(String type) {
    return Optional.ofNullable(classes.get(type))
        .map(name -> "import " + name.replace('$', '.') + ";");
  }

  /** Returns the components, factories and methods without parameters that a type has. */
  Set<String> memberNames(String type) {
    Set<String> members = new LinkedHashSet<>();
    find(type).ifPresent(found -> collectMembers(found, members));
    return members;
  }

  /**
   * Returns the constructor call of a fact, such as {@code new Usable(String node)}; empty if the
   * type is not a record.
   */
  Optional<String> constructorCall(String type) {
    return find(type).filter(Class::isRecord).map(found -> "new " + type + describeFields(found));
  }

  /** Returns the fields of a record, such as {@code (String node)}. */
  public static String describeFields(Class<?> type) {
    return Stream.of(type.getRecordComponents())
        .map(component -> component.getType().getSimpleName() + " " + component.getName())
        .collect(Collectors.joining(", ", "(", ")"));
  }

  /** Returns the parameters of a method, such as {@code (String node)}. */
  public static String describeParameters(Method method) {
    return Stream.of(method.getParameters())
        .map(parameter -> parameter.getType().getSimpleName() + " " + parameter.getName())
        .collect(Collectors.joining(", ", "(", ")"));
  }

  /** Returns whether a method creates a fact of its class, like {@code Standby.of}. */
  public static boolean isFactory(Method method) {
    return Modifier.isStatic(method.getModifiers())
        && Modifier.isPublic(method.getModifiers())
        && method.getReturnType() == method.getDeclaringClass();
  }

  private static void collectMembers(Class<?> type, Set<String> members) {
    if (type.isRecord()) {
      for (RecordComponent component : type.getRecordComponents()) {
        members.add(component.getName());
      }
    }
    Stream.of(type.getMethods())
        .filter(method -> method.getParameterCount() == 0 || isFactory(method))
        .filter(method -> method.getDeclaringClass() != Object.class)
        .map(Method::getName)
        .filter(name -> !name.equals("hashCode") && !name.equals("toString"))
        .sorted()
        .forEach(members::add);
  }

  /** Finds a class by its name, with or without its package. */
  public Optional<Class<?>> find(String type) {
    String simple = type.substring(type.lastIndexOf('.') + 1);
    try {
      return Optional.of(Class.forName(classes.getOrDefault(simple, type), true, classLoader));
    } catch (ClassNotFoundException | LinkageError unknown) {
      return Optional.empty();
    }
  }

  /** Lists the files below a directory of the class path, relative to that directory. */
  private static List<String> listFiles(URL folder) throws IOException, URISyntaxException {
    if (folder.openConnection() instanceof JarURLConnection connection) {
      // Opens a private handle: other threads may open and close the same jar at any time.
      connection.setUseCaches(false);
      try (JarFile jar = connection.getJarFile()) {
        return jar.stream()
            .map(JarEntry::getName)
            .filter(name -> name.startsWith(MODEL_FOLDER + "/"))
            .map(name -> name.substring(MODEL_FOLDER.length() + 1))
            .toList();
      }
    }
    Path root = Path.of(folder.toURI());
    try (Stream<Path> files = Files.walk(root)) {
      return files.map(file -> root.relativize(file).toString()).toList();
    }
  }

  private static void addClass(String file, Map<String, String> classes) {
    // Rules see tasks as text, and may declare a fact of their own with the name `Task`.
    boolean isTaskType = file.startsWith("task/");
    if (file.endsWith(CLASS_SUFFIX)
        && !isTaskType
        && !file.startsWith("contract/")
        && !file.endsWith("package-info" + CLASS_SUFFIX)) {
      String name = file.substring(0, file.length() - CLASS_SUFFIX.length()).replace('/', '.');
      // a nested class gives way to a top-level class of the same simple name
      classes.merge(
          name.substring(1 + Math.max(name.lastIndexOf('.'), name.lastIndexOf('$'))),
          MODEL_PACKAGE + name,
          (one, other) -> one.contains("$") ? other : one);
    }
  }
}
