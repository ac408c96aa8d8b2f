package dev.drover.daemon.simulation;

import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.noClasses;

import com.tngtech.archunit.core.importer.ClassFileImporter;
import dev.drover.levels.TestLevel;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** A faulty daemon must not be able to excuse itself. */
@Tag(TestLevel.LINT)
class ExcusesTest {
  @Test
  void classesThatGrantExcusesAskNoDaemon() {
    noClasses()
        .should()
        .callMethod(SimulatedMachine.class, "member")
        .orShould()
        .callMethod(SimulatedCluster.class, "activeLeader")
        .orShould()
        .dependOnClassesThat()
        .resideInAnyPackage("dev.drover.daemon.leader", "dev.drover.daemon.pair")
        .check(
            new ClassFileImporter()
                .importClasses(
                    AnnouncedRestarts.class,
                    DoubleRunCheck.class,
                    FencingCheck.class,
                    MemberHistory.class,
                    OperatorWaits.class,
                    PairFencingCheck.class,
                    PairHistories.class,
                    Partitions.class,
                    PartnerSilences.class,
                    ProgressCheck.class,
                    RecoveryCheck.class,
                    SafetyCheck.class,
                    StoredLogs.class));
  }
}
