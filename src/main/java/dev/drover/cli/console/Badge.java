package dev.drover.cli.console;

import dev.drover.format.report.JsonObjectWriter;
import java.io.IOException;

/** A few words with their colour. */
record Badge(Tone tone, String text) {
  void write(String name, JsonObjectWriter json) throws IOException {
    json.startObject(name);
    json.writeText("tone", tone.className());
    json.writeText("text", text);
    json.endObject();
  }
}
