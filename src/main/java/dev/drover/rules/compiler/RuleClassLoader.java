package dev.drover.rules.compiler;

import java.io.ByteArrayInputStream;
import java.io.InputStream;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * Loads generated classes before those of its parent. Each compilation of edited rules needs its
 * own loader, because all use the same names for their classes.
 */
public final class RuleClassLoader extends ClassLoader {
  private static final String CLASS_SUFFIX = ".class";

  static {
    registerAsParallelCapable();
  }

  private final Map<String, byte[]> classes;

  /** Creates a loader for the bytes of classes by their binary names. */
  public RuleClassLoader(Map<String, byte[]> classes, ClassLoader parent) {
    super(parent);
    this.classes = classes;
  }

  @Override
  protected Class<?> loadClass(String name, boolean resolve) throws ClassNotFoundException {
    byte[] bytes = classes.get(name);
    if (bytes == null) {
      return super.loadClass(name, resolve);
    }
    synchronized (getClassLoadingLock(name)) {
      Class<?> loaded = findLoadedClass(name);
      return loaded != null ? loaded : defineClass(name, bytes, 0, bytes.length);
    }
  }

  /** Finds classes for the Java compiler. Drools asks with dots, and cannot read records. */
  @Override
  public @Nullable InputStream getResourceAsStream(String name) {
    String path = name.substring(0, Math.max(0, name.length() - CLASS_SUFFIX.length()));
    byte[] bytes =
        name.endsWith(CLASS_SUFFIX) && !path.contains(".")
            ? classes.get(path.replace('/', '.'))
            : null;
    return bytes == null ? super.getResourceAsStream(name) : new ByteArrayInputStream(bytes);
  }
}
