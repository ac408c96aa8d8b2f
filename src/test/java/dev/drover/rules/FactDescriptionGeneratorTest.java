package dev.drover.rules;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.github.javaparser.JavaParser;
import com.github.javaparser.ParserConfiguration;
import com.github.javaparser.ast.body.RecordDeclaration;
import dev.drover.rules.source.FactContract;
import org.junit.jupiter.api.Test;

/** Tests how the build reads the annotations of facts. */
class FactDescriptionGeneratorTest {
  private static FactContract contractOf(String annotations) {
    return FactDescriptionGenerator.readContract(
        new JavaParser(
                new ParserConfiguration()
                    .setLanguageLevel(ParserConfiguration.LanguageLevel.JAVA_17))
            .parse(annotations + " record Hot(String node) {}")
            .getResult()
            .flatMap(unit -> unit.findFirst(RecordDeclaration.class))
            .orElseThrow());
  }

  @Test
  void factIsKnownFromTheEarlierOfItsStages() {
    assertThat(
            contractOf(
                "@InputFact(from = Stage.ACT) @ConcludedFact(from = Stage.SCORE, until = Stage.PLACE)"))
        .isEqualTo(new FactContract("3-score", "5-act", "4-place"));
  }

  @Test
  void factWithoutAnnotationFailsTheBuild() {
    assertThatThrownBy(() -> contractOf(""))
        .hasMessageContaining("Hot.java: expected `@InputFact`");
  }

  @Test
  void internalFactIsOfNoOtherKind() {
    assertThatThrownBy(
            () -> contractOf("@InputFact(from = Stage.ACT) @InternalFact(from = Stage.ACT)"))
        .hasMessageContaining("Hot.java");
  }
}
