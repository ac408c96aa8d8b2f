package dev.drover.model.fact;

import dev.drover.model.contract.InternalFact;
import dev.drover.model.contract.Stage;
import java.util.Collection;
import java.util.List;
import java.util.stream.Stream;

/**
 * Names the resources on which an option must be set, so that all primitives of a service get it.
 *
 * @param service the service's name
 * @param option the option's name
 * @param overriding the primitives whose value differs from that of the service
 */
@InternalFact(from = Stage.VERIFY)
public record OptionOwners(String service, String option, Collection<?> overriding) {
  /** The service and the overriding primitives. */
  public List<String> names() {
    return Stream.concat(Stream.of(service), overriding.stream().map(String::valueOf)).toList();
  }
}
