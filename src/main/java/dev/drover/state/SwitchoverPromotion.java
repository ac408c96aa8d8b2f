package dev.drover.state;

import dev.drover.model.ResourceKind;
import dev.drover.model.Role;
import dev.drover.model.Score;
import dev.drover.model.config.ConditionExpression;
import dev.drover.model.config.ConditionExpression.All;
import dev.drover.model.config.ConditionExpression.Any;
import dev.drover.model.config.ConditionExpression.AttributeTest;
import dev.drover.model.config.Configuration;
import dev.drover.model.config.LocationConstraint;
import dev.drover.model.config.LocationConstraint.LocationRule;
import dev.drover.model.config.ResourceConfig;
import dev.drover.model.status.PromotionScoreAttribute;
import java.util.ArrayList;
import java.util.List;

/**
 * Creates the constraint by which a switchover moves a promoted role. It applies only while no
 * agent gives the target a negative promotion score, which it would outweigh. An agent may set that
 * score during the demotion, so the decision that follows at once must respect it.
 */
final class SwitchoverPromotion {
  private SwitchoverPromotion() {}

  static LocationConstraint toConstraint(
      String id, ConfigurationOverride move, Configuration configuration) {
    List<ConditionExpression> conditions = new ArrayList<>();
    conditions.add(new AttributeTest("#uname", "eq", null, move.name(), "literal"));
    configuration.findResource(move.target()).stream()
        .flatMap(ResourceConfig::selfAndDescendants)
        .filter(resource -> resource.kind() == ResourceKind.PRIMITIVE)
        .forEach(
            primitive -> conditions.add(isNotNegative(PromotionScoreAttribute.of(primitive.id()))));
    var rule =
        new LocationRule(id + "-rule", Score.INFINITY, null, Role.PROMOTED, new All(conditions));
    return new LocationConstraint(
        id, move.target(), null, List.of(), null, null, null, List.of(rule), null);
  }

  private static ConditionExpression isNotNegative(String attribute) {
    return new Any(
        List.of(
            new AttributeTest(attribute, "not_defined", null, null, "literal"),
            new AttributeTest(attribute, "gte", "integer", "0", "literal")));
  }
}
