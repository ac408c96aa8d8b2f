package dev.drover.rules.compiler;

import com.github.javaparser.ast.expr.BinaryExpr;
import com.github.javaparser.ast.expr.BooleanLiteralExpr;
import com.github.javaparser.ast.expr.CharLiteralExpr;
import com.github.javaparser.ast.expr.EnclosedExpr;
import com.github.javaparser.ast.expr.Expression;
import com.github.javaparser.ast.expr.FieldAccessExpr;
import com.github.javaparser.ast.expr.LiteralStringValueExpr;
import com.github.javaparser.ast.expr.MethodCallExpr;
import com.github.javaparser.ast.expr.NameExpr;
import com.github.javaparser.ast.expr.ObjectCreationExpr;
import com.github.javaparser.ast.expr.StringLiteralExpr;
import com.github.javaparser.ast.expr.ThisExpr;
import com.github.javaparser.ast.expr.UnaryExpr;
import java.lang.reflect.Field;
import java.lang.reflect.Method;
import java.lang.reflect.ParameterizedType;
import java.lang.reflect.Type;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.drools.mvel.parser.ast.expr.NullSafeFieldAccessExpr;
import org.jspecify.annotations.Nullable;

/**
 * Finds the types of expressions in the conditions of one rule. The type is null if it is not
 * certain, because only certain mistakes may lead to an error.
 */
final class ExpressionTypes {
  private final FactVocabulary vocabulary;
  private final Map<String, Type> variables = new HashMap<>();

  /** The method whose result each variable is bound to. */
  private final Map<String, Method> accessors = new HashMap<>();

  ExpressionTypes(FactVocabulary vocabulary) {
    this.vocabulary = vocabulary;
  }

  /**
   * Sets the type of a variable. A variable that an `or` binds to two types has no certain type.
   */
  void bind(String variable, @Nullable Type type) {
    Type known = variables.putIfAbsent(variable, type == null ? Object.class : type);
    if (known != null && !known.equals(type)) {
      variables.put(variable, Object.class);
    }
  }

  /** Binds a variable to a value in the condition on a fact. */
  void bind(String variable, Expression value, @Nullable Class<?> fact) {
    Method accessor = accessorOf(value, fact);
    accessors.compute(variable, (name, earlier) -> accessor);
    bind(variable, typeOf(value, fact));
  }

  /** Finds the method without parameters whose result an expression is; null if there is none. */
  @Nullable Method accessorOf(Expression expression, @Nullable Class<?> fact) {
    if (expression instanceof EnclosedExpr enclosed) {
      return accessorOf(enclosed.getInner(), fact);
    }
    if (expression instanceof NameExpr name) {
      String word = name.getNameAsString();
      return isBound(word) ? accessors.get(word) : findAccessor(fact, word);
    }
    if (expression instanceof FieldAccessExpr access) {
      return findAccessor(ownerClass(access.getScope(), fact), access.getNameAsString());
    }
    if (expression instanceof NullSafeFieldAccessExpr access) {
      return findAccessor(ownerClass(access.getScope(), fact), access.getNameAsString());
    }
    return expression instanceof MethodCallExpr call && call.getArguments().isEmpty()
        ? findAccessor(receiverOf(call, fact), call.getNameAsString())
        : null;
  }

  private static @Nullable Method findAccessor(@Nullable Class<?> owner, String name) {
    if (owner == null) {
      return null;
    }
    return Stream.of(owner.getMethods())
        .filter(each -> each.getName().equals(name) && each.getParameterCount() == 0)
        .findFirst()
        .orElse(null);
  }

  /** Finds the class of a fact by its name; null if it is unknown. */
  @Nullable Class<?> factClass(String name) {
    Optional<Class<?>> found = vocabulary.find(name);
    return found.or(() -> vocabulary.find("java.lang." + name)).orElse(null);
  }

  /**
   * Finds the type of an expression; null if it is not certain.
   *
   * @param fact the class of the fact in the condition
   */
  @Nullable Type typeOf(Expression expression, @Nullable Class<?> fact) {
    if (expression instanceof BooleanLiteralExpr) {
      return boolean.class;
    }
    if (expression instanceof StringLiteralExpr || expression instanceof CharLiteralExpr) {
      return String.class;
    }
    if (expression instanceof LiteralStringValueExpr) {
      return long.class;
    }
    if (expression instanceof ThisExpr) {
      return fact;
    }
    if (expression instanceof EnclosedExpr enclosed) {
      return typeOf(enclosed.getInner(), fact);
    }
    if (expression instanceof UnaryExpr unary) {
      return unary.getOperator() == UnaryExpr.Operator.LOGICAL_COMPLEMENT
          ? boolean.class
          : typeOf(unary.getExpression(), fact);
    }
    if (expression instanceof BinaryExpr binary) {
      return binaryType(binary, fact);
    }
    if (expression instanceof NameExpr name) {
      Type variable = variables.get(name.getNameAsString());
      return variable != null ? variable : memberType(fact, name.getNameAsString(), List.of());
    }
    if (expression instanceof FieldAccessExpr access) {
      Class<?> owner = ownerClass(access.getScope(), fact);
      return memberType(owner, access.getNameAsString(), List.of());
    }
    if (expression instanceof ObjectCreationExpr created) {
      return factClass(created.getType().getNameAsString());
    }
    if (expression instanceof MethodCallExpr call) {

      return memberType(receiverOf(call, fact), call.getNameAsString(), call.getArguments());
    }
    return null;
  }

  private @Nullable Type binaryType(BinaryExpr binary, @Nullable Class<?> fact) {
    return switch (binary.getOperator()) {
      case PLUS, MINUS, MULTIPLY, DIVIDE, REMAINDER -> {
        ValueKind left = ValueKind.of(typeOf(binary.getLeft(), fact));
        ValueKind right = ValueKind.of(typeOf(binary.getRight(), fact));
        if (left == null || right == null) {
          yield null;
        }
        boolean isText = left.form() == ValueKind.Form.TEXT || right.form() == ValueKind.Form.TEXT;
        yield isText ? String.class : double.class;
      }
      case BINARY_AND, BINARY_OR, XOR -> typeOf(binary.getLeft(), fact);
      case LEFT_SHIFT, SIGNED_RIGHT_SHIFT, UNSIGNED_RIGHT_SHIFT -> long.class;
      default -> boolean.class;
    };
  }

  /** Whether a variable has the name. */
  boolean isBound(String name) {
    return variables.containsKey(name);
  }

  /** Returns the class whose method is called; that of the fact if the call names none. */
  @Nullable Class<?> receiverOf(MethodCallExpr call, @Nullable Class<?> fact) {
    return call.getScope().isPresent() ? ownerClass(call.getScope().get(), fact) : fact;
  }

  /** Finds the class whose member is read: the class of a value, or a class named in the rule. */
  @Nullable Class<?> ownerClass(Expression scope, @Nullable Class<?> fact) {
    Class<?> value = ValueKind.rawClass(typeOf(scope, fact));
    if (value != null) {
      return value;
    }
    if (scope instanceof NameExpr name) {
      return factClass(name.getNameAsString());
    }
    return scope instanceof FieldAccessExpr nested ? factClass(nested.getNameAsString()) : null;
  }

  /**
   * Finds the type of a field or method; null if there is none, or if several types are possible.
   */
  private static @Nullable Type memberType(
      @Nullable Class<?> owner, String name, List<Expression> arguments) {
    if (owner == null) {
      return null;
    }
    Optional<Field> constant =
        Stream.of(owner.getFields()).filter(each -> each.getName().equals(name)).findFirst();
    if (constant.isPresent()) {
      return constant.get().getGenericType();
    }
    String capital = name.substring(0, 1).toUpperCase(Locale.ROOT) + name.substring(1);
    for (String method : List.of(name, "get" + capital, "is" + capital)) {
      List<Type> types =
          Stream.of(owner.getMethods())
              .filter(each -> each.getName().equals(method) && !each.isBridge())
              .filter(each -> each.isVarArgs() || each.getParameterCount() == arguments.size())
              .map(Method::getGenericReturnType)
              .distinct()
              .toList();
      if (!types.isEmpty()) {
        return types.size() == 1 ? types.get(0) : null;
      }
    }
    return null;
  }

  /**
   * The kind of a value in a condition. Values of different kinds are never equal.
   *
   * @param type the class, which distinguishes two enums or two facts
   */
  record ValueKind(Form form, Class<?> type) {
    enum Form {
      TEXT,
      NUMBER,
      BOOLEAN,
      ENUM,
      OBJECT
    }

    /** Returns the kind of the values of a type; null if several kinds are possible. */
    static @Nullable ValueKind of(@Nullable Type type) {
      Class<?> raw = rawClass(type);
      if (raw == null) {
        return null;
      }
      if (CharSequence.class.isAssignableFrom(raw) || raw == char.class || raw == Character.class) {
        return new ValueKind(Form.TEXT, String.class);
      }
      if (raw == boolean.class || raw == Boolean.class) {
        return new ValueKind(Form.BOOLEAN, Boolean.class);
      }
      if (raw.isPrimitive() || Number.class.isAssignableFrom(raw)) {
        return new ValueKind(Form.NUMBER, Number.class);
      }
      if (raw.isEnum()) {
        return new ValueKind(Form.ENUM, raw);
      }
      boolean isKnown = raw == Optional.class || !raw.getName().startsWith("java.");
      return isKnown && !raw.isInterface() && !raw.isArray()
          ? new ValueKind(Form.OBJECT, raw)
          : null;
    }

    /**
     * Returns the element type of a collection; null if the type is not a collection or has none.
     */
    static @Nullable Type elementType(@Nullable Type type) {
      Class<?> raw = rawClass(type);
      return type instanceof ParameterizedType collection
              && raw != null
              && Collection.class.isAssignableFrom(raw)
          ? collection.getActualTypeArguments()[0]
          : null;
    }

    /** Returns the class of a type; null if it has none, such as a type variable. */
    static @Nullable Class<?> rawClass(@Nullable Type type) {
      if (type instanceof ParameterizedType generic) {
        return rawClass(generic.getRawType());
      }
      return type instanceof Class<?> known ? known : null;
    }

    boolean canEqual(ValueKind other) {
      return form == other.form
          && (type.isAssignableFrom(other.type) || other.type.isAssignableFrom(type));
    }

    /** Returns a description with an article, for messages. */
    String description() {
      return switch (form) {
        case TEXT -> "text";
        case NUMBER -> "a number";
        case BOOLEAN -> "`true` or `false`";
        case ENUM, OBJECT -> "a `" + type.getSimpleName() + "`";
      };
    }
  }
}
