package dev.drover.model.task;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertSame;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;

class TaskNameTest {
  @ParameterizedTest
  @EnumSource(names = "OTHER", mode = EnumSource.Mode.EXCLUDE)
  void knownNameIsReadAsItsTask(Task task) {
    assertSame(task, TaskName.of(task.text()));
  }

  @ParameterizedTest
  @ValueSource(strings = {"backup", "START", " start", "OTHER", ""})
  void customNameKeepsItsText(String text) {
    TaskName name = TaskName.of(text);
    assertEquals(text, name.text());
    assertEquals(text, name.toString());
    assertEquals(Task.OTHER, name.known());
    assertEquals(TaskName.of(text), name);
    assertNotEquals(TaskName.of("another"), name);
  }
}
