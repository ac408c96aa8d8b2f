package dev.drover.rules;

import com.github.javaparser.JavaParser;
import com.github.javaparser.ParserConfiguration;
import com.github.javaparser.ast.CompilationUnit;
import com.github.javaparser.ast.body.EnumDeclaration;
import com.github.javaparser.ast.body.MethodDeclaration;
import com.github.javaparser.ast.body.Parameter;
import com.github.javaparser.ast.body.RecordDeclaration;
import com.github.javaparser.ast.nodeTypes.NodeWithJavadoc;
import com.github.javaparser.ast.nodeTypes.NodeWithType;
import com.github.javaparser.javadoc.Javadoc;
import com.github.javaparser.javadoc.JavadocBlockTag;
import com.github.javaparser.javadoc.description.JavadocDescription;
import com.github.javaparser.javadoc.description.JavadocInlineTag;
import dev.drover.model.contract.ConcludedFact;
import dev.drover.model.contract.InputFact;
import dev.drover.model.contract.InternalFact;
import dev.drover.model.contract.Stage;
import dev.drover.rules.source.FactCatalogue;
import dev.drover.rules.source.FactCatalogue.FactDescription;
import dev.drover.rules.source.FactCatalogue.ValueList;
import dev.drover.rules.source.FactContract;
import dev.drover.rules.source.StageNames;
import java.io.IOException;
import java.lang.annotation.Annotation;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * A step of the build: packages the comments and contracts of the fact classes, for {@code drover
 * rules facts} and {@code drover rules check}.
 */
final class FactDescriptionGenerator {
  private static final String FACTS = "dev/drover/model/fact";

  /** The files outside of that directory with values that fields can have. */
  private static final List<String> VALUES =
      List.of(
          "dev/drover/model/NodeKind.java",
          "dev/drover/model/ResourceKind.java",
          "dev/drover/model/Role.java");

  private FactDescriptionGenerator() {}

  /** Writes the description of all facts among the sources into the directory of classes. */
  static void generate(Path sources, Path classes) throws IOException {
    JavaParser parser =
        new JavaParser(
            new ParserConfiguration().setLanguageLevel(ParserConfiguration.LanguageLevel.JAVA_17));
    try (Stream<Path> files = Files.list(sources.resolve(FACTS))) {
      List<CompilationUnit> units = files.sorted().map(file -> parse(parser, file)).toList();
      List<FactDescription> facts =
          units.stream()
              .flatMap(unit -> unit.getTypes().stream())
              .filter(RecordDeclaration.class::isInstance)
              .map(type -> describe((RecordDeclaration) type, units))
              .toList();
      List<ValueList> valueLists =
          Stream.concat(
                  units.stream(), VALUES.stream().map(file -> parse(parser, sources.resolve(file))))
              .flatMap(unit -> unit.findAll(EnumDeclaration.class).stream())
              .map(FactDescriptionGenerator::describe)
              .sorted(Comparator.comparing(ValueList::type))
              .toList();
      Path target = classes.resolve(FactCatalogue.RESOURCE);
      Files.createDirectories(target.getParent());
      Files.writeString(target, new FactCatalogue(facts, valueLists).text());
    }
  }

  private static CompilationUnit parse(JavaParser parser, Path file) {
    try {
      return parser
          .parse(file)
          .getResult()
          .orElseThrow(() -> new IllegalStateException(file + " does not parse"));
    } catch (IOException unreadable) {
      throw new IllegalStateException("cannot read " + file, unreadable);
    }
  }

  private static FactDescription describe(RecordDeclaration fact, List<CompilationUnit> units) {
    Javadoc comment = fact.getJavadoc().orElseGet(() -> new Javadoc(new JavadocDescription()));
    Map<String, String> meanings =
        comment.getBlockTags().stream()
            .filter(tag -> tag.getType() == JavadocBlockTag.Type.PARAM)
            .collect(
                Collectors.toMap(tag -> tag.getName().orElse(""), tag -> text(tag.getContent())));
    List<FactDescription.Field> fields =
        fact.getParameters().stream()
            .map(field ->
                new FactDescription.Field(
                    field.getNameAsString(),
                    type(field),
                    meanings.getOrDefault(field.getNameAsString(), "")))
            .toList();
    List<FactDescription.Factory> factories =
        fact.getMethods().stream()
            .filter(method -> method.isPublic() && method.isStatic())
            .map(method ->
                new FactDescription.Factory(
                    method.getNameAsString(), parameters(method), meaning(method)))
            .toList();
    return new FactDescription(
        fact.getNameAsString(),
        text(comment.getDescription()),
        readContract(fact),
        fields,
        factories,
        describeMethods(fact, units));
  }

  /** Reads the annotations of a fact. The build fails if they do not declare a kind. */
  static FactContract readContract(RecordDeclaration fact) {
    String inserted = stage(fact, InputFact.class, "from");
    String concluded = stage(fact, ConcludedFact.class, "from");
    String internal = stage(fact, InternalFact.class, "from");
    if (internal.isEmpty() == (inserted.isEmpty() && concluded.isEmpty())) {
      throw new IllegalStateException(
          "%s/%s.java: expected `@InputFact`, `@ConcludedFact` or both, or else `@InternalFact`"
              .formatted(FACTS, fact.getNameAsString()));
    }
    String first =
        Stream.of(inserted, concluded, internal)
            .filter(stage -> !stage.isEmpty())
            .min(Comparator.comparingInt(StageNames.WITH_CHECKS::indexOf))
            .orElseThrow();
    return new FactContract(first, inserted, stage(fact, ConcludedFact.class, "until"));
  }

  /** Returns the stage that an element of an annotation names; empty without the annotation. */
  private static String stage(
      RecordDeclaration fact, Class<? extends Annotation> annotation, String element) {
    return fact.getAnnotationByClass(annotation).stream()
        .flatMap(found -> found.asNormalAnnotationExpr().getPairs().stream())
        .filter(pair -> pair.getNameAsString().equals(element))
        .map(pair -> Stage.valueOf(pair.getValue().asFieldAccessExpr().getNameAsString()))
        .map(stage -> StageNames.WITH_CHECKS.get(stage.ordinal()))
        .findFirst()
        .orElse("");
  }

  /**
   * Includes the methods of its interfaces, but not those of every record, such as {@code
   * toString}.
   */
  private static List<FactDescription.Method> describeMethods(
      RecordDeclaration fact, List<CompilationUnit> units) {
    Stream<MethodDeclaration> inherited =
        fact.getImplementedTypes().stream()
            .flatMap(type ->
                units.stream()
                    .flatMap(unit -> unit.getInterfaceByName(type.getNameAsString()).stream()))
            .flatMap(type -> type.getMethods().stream())
            .filter(MethodDeclaration::isDefault);
    return Stream.concat(fact.getMethods().stream(), inherited)
        .filter(method -> (method.isPublic() || method.isDefault()) && !method.isStatic())
        .filter(
            method -> !List.of("toString", "equals", "hashCode").contains(method.getNameAsString()))
        .filter(method -> fact.getParameterByName(method.getNameAsString()).isEmpty())
        .map(method ->
            new FactDescription.Method(
                method.getNameAsString(), parameters(method), type(method), meaning(method)))
        .toList();
  }

  private static String parameters(MethodDeclaration method) {
    return method.getParameters().stream()
        .map(Parameter::getNameAsString)
        .collect(Collectors.joining(", "));
  }

  private static ValueList describe(EnumDeclaration values) {
    return new ValueList(
        values
            .getParentNode()
            .filter(RecordDeclaration.class::isInstance)
            .map(RecordDeclaration.class::cast)
            .map(fact -> fact.getNameAsString() + "." + values.getNameAsString())
            .orElse(values.getNameAsString()),
        meaning(values),
        values.getEntries().stream()
            .map(value -> new ValueList.Value(value.getNameAsString(), meaning(value)))
            .toList());
  }

  private static String meaning(NodeWithJavadoc<?> element) {
    return element.getJavadoc().map(comment -> text(comment.getDescription())).orElse("");
  }

  private static String type(NodeWithType<?, ?> element) {
    return element.getType().asString().replaceAll("@\\w+ ", "");
  }

  private static String text(JavadocInlineTag tag) {
    String content = tag.getContent().strip();
    return tag.getType() == JavadocInlineTag.Type.LINK
        ? content.replaceFirst("^#", "").replace('#', '.')
        : content;
  }

  private static String text(JavadocDescription description) {
    return description.getElements().stream()
        .map(part -> part instanceof JavadocInlineTag tag ? text(tag) : part.toText())
        .collect(Collectors.joining())
        .replaceAll("</?[a-z]+>", "")
        .replaceAll("\\s+", " ")
        .strip();
  }
}
