package dev.drover.levels;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.dataformat.yaml.YAMLMapper;
import java.io.IOException;
import java.lang.reflect.Field;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Tests that a CI job runs each tag that {@code mvn verify} leaves out. */
class JobsTest {
  static List<String> levels() throws IllegalAccessException {
    List<String> levels = new ArrayList<>();
    for (Field constant : TestLevel.class.getFields()) {
      levels.add((String) constant.get(null));
    }
    return levels;
  }

  @Test
  void defaultBuildLeavesOutOnlyTheLevels() throws IOException, IllegalAccessException {
    assertThat(find("pom.xml", "<groups>!\\((.*)\\)</groups>").split(" \\| "))
        .containsExactlyInAnyOrderElementsOf(levels());
  }

  @ParameterizedTest
  @MethodSource("levels")
  void jobRunsTheLevel(String level) throws IOException {
    boolean isNightly = jobsOf("nightly").contains(level);
    assertThat(isNightly || jobsOf("commit").contains(level))
        .as("a workflow has the job `%s`", level)
        .isTrue();

    String script = isNightly ? ".ci/nightly" : ".ci/run";
    assertThat(find(script, "(?ms)^" + level + "\\(\\) \\{$(.*?)^}$"))
        .containsPattern("(?m)^[^#\n]*mvn .*verify -Dgroups=" + level + "\\b");
  }

  @Test
  void scriptsAndWorkflowsHaveTheSameJobs() throws IOException {
    String jobs = "(?m)^JOBS=\\((.*)\\)$";
    assertThat(find(".ci/run", jobs).split(" ")).containsExactlyElementsOf(jobsOf("commit"));
    assertThat(find(".ci/nightly", jobs).split(" ")).containsExactlyElementsOf(jobsOf("nightly"));
  }

  private static List<String> jobsOf(String workflow) throws IOException {
    return new YAMLMapper()
        .readTree(Path.of(".github/workflows", workflow + ".yml").toFile())
        .at("/jobs/check/strategy/matrix/include")
        .findValuesAsText("check");
  }

  private static String find(String file, String pattern) throws IOException {
    Matcher matcher = Pattern.compile(pattern).matcher(Files.readString(Path.of(file)));
    assertThat(matcher.find()).as("%s contains `%s`", file, pattern).isTrue();
    return matcher.group(1);
  }
}
