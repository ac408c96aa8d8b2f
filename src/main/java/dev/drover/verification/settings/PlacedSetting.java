package dev.drover.verification.settings;

import dev.drover.format.OptionCatalogue;
import dev.drover.format.OptionDefinition.OptionScope;
import dev.drover.model.config.SettingSet;
import dev.drover.model.fact.Finding;
import dev.drover.model.fact.Finding.Severity;

/** A configured name and value, with the set and the place that contain them. */
record PlacedSetting(SettingPlace place, SettingSet set, String name, String value) {
  /** Reports that this setting does nothing. */
  Finding hasNoEffect(String cause, String remedy) {
    return hasNoEffectAs(name, cause, remedy);
  }

  /** Reports that this setting does nothing, although it was probably meant as some option. */
  Finding hasNoEffectAs(String option, String cause, String remedy) {
    String problem = "`%s` has no effect, because %s".formatted(name, cause);
    return protects(option) ? lacksProtection(problem, remedy) : misleads(problem, remedy);
  }

  /** Reports that a service lacks the protection that this setting seems to give. */
  Finding lacksProtection(String problem, String remedy) {
    return place
        .toFinding(IneffectiveSettings.PROTECTION_ABSENT, name, problem, "the protection is absent")
        .withSeverity(Severity.DANGER)
        .withRemedy(remedy);
  }

  /** Reports that this setting does not do what it seems to say. */
  Finding misleads(String problem, String remedy) {
    return place
        .toFinding(IneffectiveSettings.WITHOUT_EFFECT, name, problem, "")
        .withRemedy(remedy);
  }

  private static boolean protects(String name) {
    return PolicyOption.find(name).filter(PolicyOption::protects).isPresent()
        || OptionCatalogue.load()
            .find(name, OptionScope.values())
            .filter(option -> option.use().protects())
            .isPresent();
  }
}
