package dev.drover.protocol;

import dev.drover.model.StoredName;
import java.lang.reflect.Constructor;
import java.lang.reflect.RecordComponent;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Converts between a record and the arguments of a command. Each component is the argument with its
 * name, or its {@link StoredName}. A {@code boolean} is a flag, and a {@code String} is required
 * unless it is {@link Nullable}.
 */
public final class ArgumentBinding {
  private ArgumentBinding() {}

  static CommandArguments write(Object request) {
    CommandArguments arguments = CommandArguments.NONE;
    for (RecordComponent component : request.getClass().getRecordComponents()) {
      try {
        Object value = component.getAccessor().invoke(request);
        arguments =
            value instanceof Boolean isSet
                ? arguments.withFlag(nameOf(component), isSet)
                : arguments.with(nameOf(component), value);
      } catch (ReflectiveOperationException e) {
        throw new IllegalStateException("cannot read " + component, e);
      }
    }
    return arguments;
  }

  /**
   * Creates a record, and ignores the arguments that it does not have.
   *
   * @throws IllegalArgumentException if an argument is missing, or the record rejects it
   */
  public static <R> R read(Class<R> type, CommandArguments arguments) {
    List<RecordComponent> components = List.of(type.getRecordComponents());
    Class<?>[] types = components.stream().map(RecordComponent::getType).toArray(Class<?>[]::new);
    Object[] values = components.stream().map(each -> valueOf(each, arguments)).toArray();
    try {
      Constructor<R> constructor = type.getDeclaredConstructor(types);
      constructor.setAccessible(true);
      return constructor.newInstance(values);
    } catch (ReflectiveOperationException e) {
      throw e.getCause() instanceof IllegalArgumentException rejected
          ? rejected
          : new IllegalStateException("cannot create " + type, e);
    }
  }

  private static @Nullable Object valueOf(RecordComponent component, CommandArguments arguments) {
    String name = nameOf(component);
    if (component.getType() == boolean.class) {
      return arguments.has(name);
    }
    boolean isOptional = component.getAnnotatedType().isAnnotationPresent(Nullable.class);
    return isOptional ? arguments.get(name) : arguments.require(name);
  }

  private static String nameOf(RecordComponent component) {
    StoredName stored = component.getAccessor().getAnnotation(StoredName.class);
    return stored == null ? component.getName() : stored.value();
  }
}
