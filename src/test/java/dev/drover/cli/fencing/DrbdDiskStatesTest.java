package dev.drover.cli.fencing;

import static org.junit.jupiter.api.Assertions.assertEquals;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class DrbdDiskStatesTest {
  /** A semicolon stands for the end of a line. */
  @ParameterizedTest
  @CsvSource(
      textBlock =
          """
          UpToDate/UpToDate,                                     true
          UpToDate/UpToDate/Diskless,                            true
          UpToDate/Diskless/UpToDate,                            true
          UpToDate/UpToDate/Diskless;UpToDate/UpToDate/Diskless, true
          a warning of drbdadm;UpToDate/UpToDate,                true
          UpToDate/UpToDate;UpToDate/Inconsistent/Diskless,      false
          UpToDate/UpToDate/DUnknown,                            false
          UpToDate/Outdated/Diskless,                            false
          UpToDate/Diskless/Diskless,                            false
          UpToDate/Diskless,                                     false
          Diskless/UpToDate/UpToDate,                            false
          UpToDate,                                              false
          a warning of drbdadm,                                  false
          """)
  void onlyReplicasWithAllWritesAreSynchronized(String output, boolean expected) {
    assertEquals(expected, DrbdDiskStates.isSynchronized(output.replace(';', '\n')));
  }
}
