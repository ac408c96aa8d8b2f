package dev.drover.protocol;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.EnumSet;
import java.util.List;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;

/** Keeps code for the nodes of a release from outliving the support of that release. */
class CapabilityTest {
  private static final Path RELEASES = Path.of("src/test/releases/releases.sh");
  private static final Pattern RELEASE = Pattern.compile("(\\d+\\.\\d+\\.\\d+)=\\p{XDigit}+");

  @Test
  void someSupportedReleaseLacksEachCapability() {
    assertThat(EnumSet.complementOf(EnumSet.of(Capability.SUPPORTED_RELEASE)))
        .filteredOn(each -> each.version() <= Capability.SUPPORTED_RELEASE.version())
        .as("every supported release has these: delete them, and the code for their absence")
        .isEmpty();
  }

  @Test
  void onlyTheLastReleaseIsSupported() throws IOException {
    List<String> releases =
        RELEASE.matcher(Files.readString(RELEASES)).results().map(found -> found.group(1)).toList();

    assertThat(Capability.OLDEST_RELEASE)
        .as(
            "after a release, set this and the version of SUPPORTED_RELEASE to those of the release")
        .isEqualTo(releases.get(releases.size() - 1));
  }

  @Test
  void thisReleaseAnnouncesEachCapability() {
    assertThat(Capability.values()).allMatch(each -> each.version() <= MessageCodec.VERSION);
  }
}
