package dev.drover.tidy;

import static org.assertj.core.api.Assertions.assertThat;

import com.sun.source.tree.CompilationUnitTree;
import com.sun.source.tree.ConditionalExpressionTree;
import com.sun.source.tree.EnhancedForLoopTree;
import com.sun.source.tree.StatementTree;
import com.sun.source.tree.Tree;
import com.sun.source.util.JavacTask;
import com.sun.source.util.SourcePositions;
import com.sun.source.util.TreePathScanner;
import com.sun.source.util.Trees;
import dev.drover.levels.TestLevel;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import javax.tools.JavaCompiler;
import javax.tools.JavaFileObject;
import javax.tools.StandardJavaFileManager;
import javax.tools.ToolProvider;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Rejects a {@code ?:} inside another one, and a loop over a {@code ?:}. */
@Tag(TestLevel.LINT)
class ConditionalExpressionTest {
  private static final String NESTED = "nested `?:`: use `if`, or name the inner value";
  private static final String LOOP = "loop over a `?:`: use `if`, or name the collection";

  @Test
  void mainCodeHasOnlySimpleConditionalExpressions() throws IOException {
    assertThat(findViolations(Path.of("src/main/java"))).isEmpty();
    assertThat(findViolations(Path.of("src/build/java"))).isEmpty();
  }

  @Test
  void reportsOnlyNestingAndLoops(@TempDir Path directory) throws IOException {
    Path file = directory.resolve("Example.java");
    Files.writeString(
        file,
        """
        class Example {
          void run() {
            use(a ? 1 : b ? 2 : 3);
            use(a ? negate(b ? 1 : 2) : 3);
            for (int each : a ? some : others) {}
            for (int each : some) use(a ? 1 : 2, b ? 3 : 4);
          }
        }
        """);

    assertThat(findViolations(directory))
        .containsExactly(file + ":3: " + NESTED, file + ":4: " + NESTED, file + ":5: " + LOOP);
  }

  /** Parses the sources below a directory, without compiling them. */
  private static List<String> findViolations(Path directory) throws IOException {
    JavaCompiler compiler = ToolProvider.getSystemJavaCompiler();
    try (Stream<Path> paths = Files.walk(directory);
        StandardJavaFileManager files =
            compiler.getStandardFileManager(null, null, StandardCharsets.UTF_8)) {
      Iterable<? extends JavaFileObject> sources =
          files.getJavaFileObjectsFromPaths(
              paths.filter(path -> path.toString().endsWith(".java")).sorted().toList());
      JavacTask task =
          (JavacTask) compiler.getTask(null, files, null, List.of("-proc:none"), null, sources);
      ViolationScanner scanner = new ViolationScanner(Trees.instance(task).getSourcePositions());
      for (CompilationUnitTree unit : task.parse()) {
        scanner.scan(unit, null);
      }
      return scanner.violations;
    }
  }

  private static final class ViolationScanner extends TreePathScanner<Void, Void> {
    private final SourcePositions positions;
    private final List<String> violations = new ArrayList<>();

    ViolationScanner(SourcePositions positions) {
      this.positions = positions;
    }

    @Override
    public Void visitConditionalExpression(ConditionalExpressionTree expression, Void unused) {
      for (Tree enclosing : getCurrentPath().getParentPath()) {
        if (enclosing instanceof ConditionalExpressionTree) {
          report(expression, NESTED);
          break;
        }
        if (enclosing instanceof EnhancedForLoopTree) {
          report(expression, LOOP);
        }
        if (enclosing instanceof StatementTree) {
          break;
        }
      }
      return super.visitConditionalExpression(expression, null);
    }

    private void report(Tree expression, String problem) {
      CompilationUnitTree unit = getCurrentPath().getCompilationUnit();
      long line = unit.getLineMap().getLineNumber(positions.getStartPosition(unit, expression));
      violations.add(unit.getSourceFile().getName() + ":" + line + ": " + problem);
    }
  }
}
