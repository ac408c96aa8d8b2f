package dev.drover.rules;

import static org.objectweb.asm.Opcodes.ALOAD;
import static org.objectweb.asm.Opcodes.ASTORE;
import static org.objectweb.asm.Opcodes.INVOKESTATIC;
import static org.objectweb.asm.Opcodes.INVOKEVIRTUAL;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.stream.Stream;
import org.objectweb.asm.ClassReader;
import org.objectweb.asm.ClassVisitor;
import org.objectweb.asm.ClassWriter;
import org.objectweb.asm.Handle;
import org.objectweb.asm.Label;
import org.objectweb.asm.MethodVisitor;
import org.objectweb.asm.Opcodes;
import org.objectweb.asm.RecordComponentVisitor;
import org.objectweb.asm.Type;

/**
 * Generates {@code equals}, {@code hashCode} and {@code toString} in record classes during the
 * build.
 *
 * <p>Without this, the virtual machine builds these methods from method handles at each start,
 * because a class data archive does not keep them. The generated methods behave alike.
 *
 * <p>A class is rewritten only once, so run {@code mvn clean} after you change this generator.
 */
final class RecordMethodGenerator {
  private static final String OBJECT_METHODS = "java/lang/runtime/ObjectMethods";
  private static final Type OBJECT = Type.getType(Object.class);
  private static final Type BUILDER = Type.getType(StringBuilder.class);

  private record Component(String name, Type type) {
    boolean isPrimitive() {
      return type.getSort() < Type.ARRAY;
    }
  }

  private final String className;
  private final List<Component> components = new ArrayList<>();
  private boolean hasChanged;

  private RecordMethodGenerator(String className) {
    this.className = className;
  }

  /** Generates the methods in every record below a directory of classes that has none yet. */
  static void generate(Path classes) throws IOException {
    try (Stream<Path> found = Files.walk(classes)) {
      for (Path file : found.filter(path -> path.toString().endsWith(".class")).toList()) {
        byte[] before = Files.readAllBytes(file);
        byte[] after = withGeneratedMethods(before);
        if (after != before) {
          Files.write(file, after);
        }
      }
    }
  }

  /**
   * Returns the class with generated methods; the same array if it is not a record or already has
   * them.
   */
  static byte[] withGeneratedMethods(byte[] code) {
    ClassReader reader = new ClassReader(code);
    if (!"java/lang/Record".equals(reader.getSuperName())) {
      return code;
    }
    ClassWriter writer = new ClassWriter(ClassWriter.COMPUTE_MAXS);
    RecordMethodGenerator methods = new RecordMethodGenerator(reader.getClassName());
    reader.accept(methods.createVisitor(writer), 0);
    return methods.hasChanged ? writer.toByteArray() : code;
  }

  private ClassVisitor createVisitor(ClassWriter writer) {
    return new ClassVisitor(Opcodes.ASM9, writer) {
      @Override
      public RecordComponentVisitor visitRecordComponent(String name, String type, String generic) {
        components.add(new Component(name, Type.getType(type)));
        return super.visitRecordComponent(name, type, generic);
      }

      @Override
      public MethodVisitor visitMethod(
          int access, String name, String type, String generic, String[] exceptions) {
        MethodVisitor out = super.visitMethod(access, name, type, generic, exceptions);
        return new MethodVisitor(Opcodes.ASM9, out) {
          @Override
          public void visitInvokeDynamicInsn(
              String method, String signature, Handle bootstrap, Object... arguments) {
            if (bootstrap.getOwner().equals(OBJECT_METHODS)) {
              hasChanged = true;
              writeMethod(method, mv);
            } else {
              super.visitInvokeDynamicInsn(method, signature, bootstrap, arguments);
            }
          }
        };
      }
    };
  }

  /** Replaces the call of a method handle. Its operands are on the stack, with the record first. */
  private void writeMethod(String method, MethodVisitor code) {
    switch (method) {
      case "equals" -> writeEquals(code);
      case "hashCode" -> writeHashCode(code);
      case "toString" -> writeToString(code);
      default -> throw new IllegalStateException(className + "." + method);
    }
  }

  private void writeEquals(MethodVisitor code) {
    Label differs = new Label();
    Label end = new Label();
    code.visitVarInsn(ASTORE, 1);
    code.visitVarInsn(ASTORE, 0);
    code.visitVarInsn(ALOAD, 1);
    code.visitTypeInsn(Opcodes.INSTANCEOF, className);
    code.visitJumpInsn(Opcodes.IFEQ, differs);
    for (Component component : components) {
      loadBoxed(code, 0, component);
      loadBoxed(code, 1, component);
      writeCall(
          code, INVOKESTATIC, Type.getType(Objects.class), "equals", "(" + OBJECT + OBJECT + ")Z");
      code.visitJumpInsn(Opcodes.IFEQ, differs);
    }
    code.visitInsn(Opcodes.ICONST_1);
    code.visitJumpInsn(Opcodes.GOTO, end);
    code.visitLabel(differs);
    code.visitFrame(Opcodes.F_SAME, 0, null, 0, null);
    code.visitInsn(Opcodes.ICONST_0);
    code.visitLabel(end);
    code.visitFrame(Opcodes.F_SAME1, 0, null, 1, new Object[] {Opcodes.INTEGER});
  }

  private void writeHashCode(MethodVisitor code) {
    code.visitVarInsn(ASTORE, 0);
    code.visitInsn(Opcodes.ICONST_0);
    for (Component component : components) {
      code.visitIntInsn(Opcodes.BIPUSH, 31);
      code.visitInsn(Opcodes.IMUL);
      loadBoxed(code, 0, component);
      writeCall(code, INVOKESTATIC, Type.getType(Objects.class), "hashCode", "(" + OBJECT + ")I");
      code.visitInsn(Opcodes.IADD);
    }
  }

  private void writeToString(MethodVisitor code) {
    code.visitVarInsn(ASTORE, 0);
    code.visitTypeInsn(Opcodes.NEW, BUILDER.getInternalName());
    code.visitInsn(Opcodes.DUP);
    writeCall(code, Opcodes.INVOKESPECIAL, BUILDER, "<init>", "()V");
    String before = simpleName() + "[";
    for (Component component : components) {
      appendText(code, before + component.name() + "=");
      loadBoxed(code, 0, component);
      writeCall(code, INVOKEVIRTUAL, BUILDER, "append", "(" + OBJECT + ")" + BUILDER);
      before = ", ";
    }
    appendText(code, components.isEmpty() ? before + "]" : "]");
    writeCall(code, INVOKEVIRTUAL, BUILDER, "toString", "()Ljava/lang/String;");
  }

  private String simpleName() {
    return className.substring(
        Math.max(className.lastIndexOf('/'), className.lastIndexOf('$')) + 1);
  }

  private static void appendText(MethodVisitor code, String text) {
    code.visitLdcInsn(text);
    writeCall(code, INVOKEVIRTUAL, BUILDER, "append", "(Ljava/lang/String;)" + BUILDER);
  }

  private void loadBoxed(MethodVisitor code, int variable, Component component) {
    code.visitVarInsn(ALOAD, variable);
    if (variable > 0) {
      code.visitTypeInsn(Opcodes.CHECKCAST, className);
    }
    String type = component.type().getDescriptor();
    code.visitFieldInsn(Opcodes.GETFIELD, className, component.name(), type);
    boxPrimitive(code, component);
  }

  /** Boxes a primitive. Boxed values compare, hash and print like the record's own methods. */
  private static void boxPrimitive(MethodVisitor code, Component component) {
    if (component.isPrimitive()) {
      Type boxed = Type.getType(wrapperClass(component.type()));
      writeCall(code, INVOKESTATIC, boxed, "valueOf", "(" + component.type() + ")" + boxed);
    }
  }

  private static Class<?> wrapperClass(Type primitive) {
    return switch (primitive.getSort()) {
      case Type.BOOLEAN -> Boolean.class;
      case Type.CHAR -> Character.class;
      case Type.BYTE -> Byte.class;
      case Type.SHORT -> Short.class;
      case Type.INT -> Integer.class;
      case Type.FLOAT -> Float.class;
      case Type.LONG -> Long.class;
      case Type.DOUBLE -> Double.class;
      default -> throw new IllegalStateException(primitive + " is not a primitive type");
    };
  }

  private static void writeCall(
      MethodVisitor code, int opcode, Type type, String method, String signature) {
    code.visitMethodInsn(opcode, type.getInternalName(), method, signature, false);
  }
}
