package dev.drover.rules.compiler;

import java.util.Map;
import java.util.stream.Stream;
import org.objectweb.asm.ClassWriter;
import org.objectweb.asm.Handle;
import org.objectweb.asm.MethodVisitor;
import org.objectweb.asm.Opcodes;
import org.objectweb.asm.Type;

/** Writes the class of a record, as the Java compiler would. */
final class RecordClassWriter {
  private static final Handle BOOTSTRAP =
      new Handle(
          Opcodes.H_INVOKESTATIC,
          "java/lang/runtime/ObjectMethods",
          "bootstrap",
          "(Ljava/lang/invoke/MethodHandles$Lookup;Ljava/lang/String;Ljava/lang/invoke/TypeDescriptor;"
              + "Ljava/lang/Class;Ljava/lang/String;[Ljava/lang/invoke/MethodHandle;)Ljava/lang/Object;",
          false);

  private final ClassWriter type = new ClassWriter(ClassWriter.COMPUTE_MAXS);
  private final String name;
  private final Map<String, String> fields;

  private RecordClassWriter(String name, Map<String, String> fields) {
    this.name = name;
    this.fields = fields;
  }

  /**
   * Returns the bytes of a public record.
   *
   * @param className its binary name
   * @param fields the descriptor of each component's type, by the name of the component
   */
  static byte[] write(String className, Map<String, String> fields) {
    return new RecordClassWriter(className.replace('.', '/'), fields).write();
  }

  private byte[] write() {
    type.visit(
        Opcodes.V17,
        Opcodes.ACC_PUBLIC | Opcodes.ACC_FINAL | Opcodes.ACC_SUPER | Opcodes.ACC_RECORD,
        name,
        null,
        "java/lang/Record",
        null);
    fields.forEach((field, descriptor) -> {
      type.visitRecordComponent(field, descriptor, null).visitEnd();
      type.visitField(Opcodes.ACC_PRIVATE | Opcodes.ACC_FINAL, field, descriptor, null, null)
          .visitEnd();
      writeAccessor(field, descriptor);
    });
    writeConstructor();
    writeObjectMethod("toString", "()Ljava/lang/String;");
    writeObjectMethod("hashCode", "()I");
    writeObjectMethod("equals", "(Ljava/lang/Object;)Z");
    type.visitEnd();
    return type.toByteArray();
  }

  private void writeAccessor(String field, String descriptor) {
    MethodVisitor code = startMethod(field, "()" + descriptor);
    code.visitVarInsn(Opcodes.ALOAD, 0);
    code.visitFieldInsn(Opcodes.GETFIELD, name, field, descriptor);
    endMethod(code, Type.getType(descriptor).getOpcode(Opcodes.IRETURN));
  }

  private void writeConstructor() {
    MethodVisitor code = startMethod("<init>", "(" + String.join("", fields.values()) + ")V");
    fields.keySet().forEach(field -> code.visitParameter(field, 0));
    code.visitVarInsn(Opcodes.ALOAD, 0);
    code.visitMethodInsn(Opcodes.INVOKESPECIAL, "java/lang/Record", "<init>", "()V", false);
    int variable = 1;
    for (Map.Entry<String, String> field : fields.entrySet()) {
      Type fieldType = Type.getType(field.getValue());
      code.visitVarInsn(Opcodes.ALOAD, 0);
      code.visitVarInsn(fieldType.getOpcode(Opcodes.ILOAD), variable);
      code.visitFieldInsn(Opcodes.PUTFIELD, name, field.getKey(), field.getValue());
      variable += fieldType.getSize();
    }
    endMethod(code, Opcodes.RETURN);
  }

  /** Writes a method that Java derives from the fields when it is first called. */
  private void writeObjectMethod(String method, String descriptor) {
    Object[] arguments =
        Stream.concat(
                Stream.of(Type.getObjectType(name), String.join(";", fields.keySet())),
                fields.entrySet().stream()
                    .map(field ->
                        new Handle(
                            Opcodes.H_GETFIELD, name, field.getKey(), field.getValue(), false)))
            .toArray();
    MethodVisitor code = startMethod(method, descriptor);
    code.visitVarInsn(Opcodes.ALOAD, 0);
    if (method.equals("equals")) {
      code.visitVarInsn(Opcodes.ALOAD, 1);
    }
    code.visitInvokeDynamicInsn(
        method, descriptor.replace("(", "(L" + name + ";"), BOOTSTRAP, arguments);
    endMethod(code, Type.getReturnType(descriptor).getOpcode(Opcodes.IRETURN));
  }

  private MethodVisitor startMethod(String method, String descriptor) {
    return type.visitMethod(Opcodes.ACC_PUBLIC, method, descriptor, null, null);
  }

  private static void endMethod(MethodVisitor code, int returnInstruction) {
    code.visitInsn(returnInstruction);
    code.visitMaxs(0, 0);
    code.visitEnd();
  }
}
