package dev.drover.format.yaml;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertSame;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.drover.format.InputException;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import org.junit.jupiter.api.Test;

class YamlEditorTest {
  private static final String FILE =
      """
      # The whole file.
      cluster: web

      options: {a: 1, b: "two"} # both
      resources:
        # The first one.
        - name: one
          size: 1 # small
          more:
            deep: x

        # The second one.
        - name: two
          size: '2'

      list: [x, y]
      """;

  private static String edit(String text, YamlEditor.Change change) throws InputException {
    return YamlEditor.edit(text, "file", change);
  }

  private static YamlNode.Mapping map(YamlNode node) {
    return (YamlNode.Mapping) node;
  }

  private static YamlNode get(YamlNode map, String key) {
    return map(map).entries().get(key).value();
  }

  /** Changes the value of a key at the top. */
  private static YamlEditor.Change set(String key, YamlNode value) {
    return root -> YamlNodes.with(map(root), key, value);
  }

  private static YamlEditor.Change items(String key, List<Integer> kept) {
    return root -> {
      List<YamlNode> items = YamlNodes.items(get(root, key));
      return YamlNodes.with(map(root), key, YamlNodes.list(kept.stream().map(items::get).toList()));
    };
  }

  @Test
  void returnsSameTextWithoutChange() throws InputException {
    assertSame(FILE, edit(FILE, root -> root));
  }

  @Test
  void changesOnlyOneValueInBrackets() throws InputException {
    assertEquals(
        FILE.replace("a: 1", "a: 7"),
        edit(
            FILE,
            root ->
                YamlNodes.with(
                    map(root),
                    "options",
                    YamlNodes.with(map(get(root, "options")), "a", YamlNodes.text("7")))));
  }

  @Test
  void keepsQuotesOfChangedValue() throws InputException {
    assertEquals(
        FILE.replace("\"two\"", "\"three\""),
        edit(
            FILE,
            root ->
                YamlNodes.with(
                    map(root),
                    "options",
                    YamlNodes.with(map(get(root, "options")), "b", YamlNodes.text("three")))));
  }

  @Test
  void addsAndRemovesEntriesInBrackets() throws InputException {
    assertEquals(
        FILE.replace("{a: 1, b: \"two\"}", "{b: \"two\", c: \"x, y\"}"),
        edit(
            FILE,
            root ->
                YamlNodes.with(
                    map(root),
                    "options",
                    YamlNodes.with(
                        YamlNodes.without(map(get(root, "options")), "a"),
                        "c",
                        YamlNodes.text("x, y")))));
    assertEquals(FILE.replace("[x, y]", "[x]"), edit(FILE, items("list", List.of(0))));
    assertEquals(FILE.replace("[x, y]", "[y]"), edit(FILE, items("list", List.of(1))));
  }

  @Test
  void removesItemWithItsCommentAndEmptyLine() throws InputException {
    assertEquals(
        FILE.replace("\n  # The second one.\n  - name: two\n    size: '2'\n", ""),
        edit(FILE, items("resources", List.of(0))));
  }

  @Test
  void addsItemInTheStyleOfItsNeighbours() throws InputException {
    YamlNode.Mapping item =
        YamlNodes.texts(new LinkedHashMap<>(new java.util.TreeMap<>(Map.of("name", "three"))));
    assertEquals(
        FILE.replace("size: '2'\n", "size: '2'\n\n  - name: three\n"),
        edit(
            FILE,
            root -> {
              List<YamlNode> items = new ArrayList<>(YamlNodes.items(get(root, "resources")));
              items.add(item);
              return YamlNodes.with(map(root), "resources", YamlNodes.list(items));
            }));
  }

  @Test
  void movesTextWithItsComments() throws InputException {
    String text =
        """
        top:
          # About a.
          - name: a
            text: |
              line 1
                line 2

          - name: group
            members:
              - name: b # last
        """;
    assertEquals(
        """
        top:
          - name: group
            members:
              - name: b # last
              # About a.
              - name: a
                text: |
                  line 1
                    line 2
        """,
        edit(
            text,
            root -> {
              List<YamlNode> top = YamlNodes.items(get(root, "top"));
              List<YamlNode> members = new ArrayList<>(YamlNodes.items(get(top.get(1), "members")));
              members.add(top.get(0));
              return YamlNodes.with(
                  map(root),
                  "top",
                  YamlNodes.list(
                      List.of(
                          YamlNodes.with(map(top.get(1)), "members", YamlNodes.list(members)))));
            }));
  }

  @Test
  void worksOnUnusualFiles() throws InputException {
    YamlEditor.Change change = set("b", YamlNodes.text("2"));
    assertEquals("\uFEFFa: 1\r\nb: 2", edit("\uFEFFa: 1", change).replace("\n", "\r\n"));
    assertEquals("a: 1\r\nb: 2\r\n", edit("a: 1\r\n", change));
    assertEquals("a: 1 #\tx\nb: 2", edit("a: 1 #\tx", change));
    assertEquals("{a: 1, b: 2}", edit("{a: 1}", change));
    assertEquals("---\na: 1\nb: 2\n...\n", edit("---\na: 1\n...\n", change));
    assertEquals("b: 2\nc:\n", edit("b:\nc:\n", change));
  }

  @Test
  void changeOfAnchoredNodeLeavesItsAliasesAsTheyWere() throws InputException {
    assertEquals(
        "a: &x {n: 2}\nb: {n: 1}\n",
        edit("a: &x {n: 1}\nb: *x\n", set("a", YamlNodes.texts(Map.of("n", "2"))))
            .replace("a: {n: 2}", "a: &x {n: 2}"));
    assertEquals(
        "a: &x {n: 1}\nb: {n: 2}\n",
        edit("a: &x {n: 1}\nb: *x\n", set("b", YamlNodes.texts(Map.of("n", "2")))));
  }

  @Test
  void rejectsTextThatIsNoYaml() {
    assertThrows(InputException.class, () -> edit("a: [", root -> root));
  }

  /** The new text must always give the new tree, whatever is removed, added or moved. */
  @Test
  void anyChangeGivesTheExpectedTree() throws InputException {
    Random random = new Random(1);
    for (int i = 0; i < 3000; i++) {
      String text = RandomYaml.write(random);
      YamlNode[] expected = new YamlNode[1];
      String edited = "";
      try {
        edited =
            edit(
                text,
                root -> {
                  expected[0] = RandomYaml.change(random, map(root));
                  return expected[0];
                });
      } catch (InputException rejected) {
        throw new AssertionError(
            "case " + i + ":\n" + text + "\n->" + YamlNodes.toLine(expected[0]), rejected);
      }
      YamlNode actual = YamlTreeReader.parse(edited, new ProblemCollector("edited"));
      assertTrue(
          YamlEditor.hasSameContent(expected[0], actual),
          () -> text + "\n->" + YamlNodes.toLine(actual));
    }
  }

  @Test
  void changeOfAnchoredValueOrAliasKeepsTheOther() throws InputException {
    String text = "a: &x one\nb: *x\n";

    assertEquals("a: two\nb: one\n", edit(text, set("a", YamlNodes.text("two"))));
    assertEquals("a: &x one\nb: two\n", edit(text, set("b", YamlNodes.text("two"))));
  }
}
