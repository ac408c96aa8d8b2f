package dev.drover.protocol;

import com.fasterxml.jackson.annotation.JsonAutoDetect;
import com.fasterxml.jackson.annotation.JsonSetter;
import com.fasterxml.jackson.annotation.JsonSubTypes;
import com.fasterxml.jackson.annotation.JsonTypeInfo;
import com.fasterxml.jackson.annotation.Nulls;
import com.fasterxml.jackson.core.JsonFactory;
import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.core.StreamReadConstraints;
import com.fasterxml.jackson.databind.DeserializationContext;
import com.fasterxml.jackson.databind.DeserializationFeature;
import com.fasterxml.jackson.databind.JsonDeserializer;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.PropertyName;
import com.fasterxml.jackson.databind.cfg.MapperConfig;
import com.fasterxml.jackson.databind.deser.std.StringDeserializer;
import com.fasterxml.jackson.databind.introspect.Annotated;
import com.fasterxml.jackson.databind.introspect.AnnotatedClass;
import com.fasterxml.jackson.databind.introspect.AnnotatedField;
import com.fasterxml.jackson.databind.introspect.AnnotatedMember;
import com.fasterxml.jackson.databind.introspect.AnnotatedParameter;
import com.fasterxml.jackson.databind.introspect.JacksonAnnotationIntrospector;
import com.fasterxml.jackson.databind.json.JsonMapper;
import com.fasterxml.jackson.databind.module.SimpleModule;
import com.fasterxml.jackson.databind.ser.std.ToStringSerializer;
import dev.drover.executor.StartRecord;
import dev.drover.model.AgentId;
import dev.drover.model.Score;
import dev.drover.model.StoredName;
import dev.drover.model.config.ConditionExpression;
import dev.drover.model.task.TaskName;
import dev.drover.protocol.MessageCodec.RequiredFieldIntrospector;
import dev.drover.state.ClusterStateMachine.EntryResult;
import dev.drover.state.ClusterStateSnapshot;
import dev.drover.state.LogEntry;
import dev.drover.transport.Frame;
import java.io.IOException;
import java.lang.reflect.RecordComponent;
import java.time.Instant;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Encodes messages, log entries and snapshots as JSON, and decodes them. The number of each type
 * never changes, and unknown fields are ignored, so that members of neighbouring versions
 * understand each other.
 */
public final class MessageCodec {
  /** The version of the protocol. {@link Capability} says what supported releases may lack. */
  public static final int VERSION = 8;

  /** The type with number 1 comes first; new types are added at the end. */
  private static final List<Class<? extends ClusterMessage>> MESSAGE_TYPES =
      List.of(
          ClusterMessage.LeaderAnnouncement.class,
          ClusterMessage.NodeReportMessage.class,
          ClusterMessage.OperationAssignmentMessage.class,
          ClusterMessage.OperationResultMessage.class,
          ClusterMessage.ResultsCommitted.class,
          ClusterMessage.FencingAssignmentMessage.class,
          ClusterMessage.FencingResultMessage.class,
          ClusterMessage.ShutdownRequest.class,
          ClusterMessage.ShutdownConfirmation.class,
          ClusterMessage.LogStatus.class,
          ClusterMessage.CommandRequest.class,
          ClusterMessage.CommandResponse.class,
          ClusterMessage.LeaseGrant.class,
          ClusterMessage.LeaseRequest.class,
          ClusterMessage.FencedNotice.class,
          ClusterMessage.FencingCancellation.class,
          ClusterMessage.NodeListMessage.class,
          ClusterMessage.MemberHealth.class,
          ClusterMessage.VoteMessage.class);

  private static final List<Class<? extends LogEntry>> ENTRY_TYPES =
      List.of(
          LogEntry.ConfigurationChange.class,
          LogEntry.OverrideChange.class,
          LogEntry.StatusChange.class,
          LogEntry.RulesChange.class,
          LogEntry.NodeListChange.class);

  private static final int MAXIMUM_BYTES = 64 << 20;
  private static final int MAXIMUM_DEPTH = 64;

  private static final ObjectMapper JSON =
      JsonMapper.builder(
              JsonFactory.builder()
                  .streamReadConstraints(
                      StreamReadConstraints.builder()
                          .maxDocumentLength(MAXIMUM_BYTES)
                          .maxStringLength(MAXIMUM_BYTES)
                          .maxNestingDepth(MAXIMUM_DEPTH)
                          .build())
                  .build())
          .disable(DeserializationFeature.FAIL_ON_UNKNOWN_PROPERTIES)
          .enable(DeserializationFeature.FAIL_ON_NULL_FOR_PRIMITIVES)
          .enable(DeserializationFeature.FAIL_ON_TRAILING_TOKENS)
          .annotationIntrospector(new RequiredFieldIntrospector())
          .addModule(
              new SimpleModule()
                  .addSerializer(TaskName.class, ToStringSerializer.instance)
                  .addDeserializer(TaskName.class, new TaskNameDeserializer()))
          .build();

  /** Rejects null in received messages; log entries were checked before they were accepted. */
  private static final ObjectMapper STRICT_JSON =
      JSON.copy().setAnnotationIntrospector(new NullRejectingIntrospector());

  /** Also knows configurations and times, which only recorded decisions contain. */
  private static final ObjectMapper RECORDING_JSON =
      STRICT_JSON
          .copy()
          .addMixIn(ConditionExpression.class, ConditionTypes.class)
          .addMixIn(Score.class, OnlyComponents.class)
          .addMixIn(AgentId.class, OnlyComponents.class)
          .registerModule(
              new SimpleModule("times")
                  .addSerializer(Instant.class, ToStringSerializer.instance)
                  .addDeserializer(Instant.class, new InstantDeserializer()));

  private MessageCodec() {}

  /** Returns the number of a message's type. */
  public static int kindOf(ClusterMessage message) {
    return 1 + MESSAGE_TYPES.indexOf(message.getClass());
  }

  /** Encodes a message with the number of its type, for sending over a connection. */
  public static Frame toFrame(ClusterMessage message) {
    return new Frame(kindOf(message), encode(message));
  }

  /** Encodes a message without the number of its type. */
  public static byte[] encode(ClusterMessage message) {
    return toJson(message);
  }

  /**
   * Decodes a message.
   *
   * @param kind the number of its type
   * @throws IOException if the bytes are invalid
   */
  public static ClusterMessage decodeMessage(int kind, byte[] bytes) throws IOException {
    if (kind < 1 || kind > MESSAGE_TYPES.size()) {
      throw new IOException("kind `" + kind + "`: expected 1 to " + MESSAGE_TYPES.size());
    }
    return decode(STRICT_JSON, bytes, 0, MESSAGE_TYPES.get(kind - 1));
  }

  /** Encodes a log entry; the first byte is the number of its type. */
  public static byte[] encode(LogEntry entry) {
    byte[] json = toJson(entry);
    byte[] bytes = new byte[json.length + 1];
    bytes[0] = (byte) (1 + ENTRY_TYPES.indexOf(entry.getClass()));
    System.arraycopy(json, 0, bytes, 1, json.length);
    return bytes;
  }

  /**
   * Decodes a log entry.
   *
   * @throws IOException if the bytes are invalid
   */
  public static LogEntry decodeEntry(byte[] bytes) throws IOException {
    int kind = bytes.length == 0 ? 0 : bytes[0];
    if (kind < 1 || kind > ENTRY_TYPES.size()) {
      throw new IOException("kind `" + kind + "`: expected 1 to " + ENTRY_TYPES.size());
    }
    return decode(JSON, bytes, 1, ENTRY_TYPES.get(kind - 1));
  }

  public static byte[] encode(ResponseData data) {
    return toJson(data);
  }

  /**
   * Decodes the data of a response.
   *
   * @throws IOException if the bytes are invalid
   */
  public static ResponseData decodeResponseData(byte[] bytes) throws IOException {
    return decode(STRICT_JSON, bytes, 0, ResponseData.class);
  }

  /** Does the part of {@link #decodeResponseData} that only the first call needs. */
  public static void prepareForResponseData() {
    var unused = STRICT_JSON.readerFor(ResponseData.class);
  }

  public static byte[] encode(EntryResult entryResult) {
    return toJson(entryResult);
  }

  /**
   * Decodes the result of a log entry.
   *
   * @throws IOException if the bytes are invalid
   */
  public static EntryResult decodeEntryResult(byte[] bytes) throws IOException {
    return decode(JSON, bytes, 0, EntryResult.class);
  }

  public static byte[] encode(ClusterStateSnapshot snapshot) {
    return toJson(snapshot);
  }

  /**
   * Decodes a snapshot.
   *
   * @throws IOException if the bytes are invalid
   */
  public static ClusterStateSnapshot decodeSnapshot(byte[] bytes) throws IOException {
    return decode(JSON, bytes, 0, ClusterStateSnapshot.class);
  }

  public static byte[] encode(StartRecord record) {
    return toJson(record);
  }

  /**
   * Decodes a start record.
   *
   * @throws IOException if the bytes are invalid
   */
  public static StartRecord decodeStartRecord(byte[] bytes) throws IOException {
    return decode(JSON, bytes, 0, StartRecord.class);
  }

  /** Encodes a part of a recorded decision, in one line. */
  public static byte[] encodeRecorded(Record value) {
    try {
      return RECORDING_JSON.writeValueAsBytes(value);
    } catch (JsonProcessingException e) {
      throw new IllegalStateException("not to be written: " + value.getClass(), e);
    }
  }

  /**
   * Decodes a part of a recorded decision.
   *
   * @throws IOException if the bytes are invalid
   */
  public static <T extends Record> T decodeRecorded(byte[] bytes, Class<T> type)
      throws IOException {
    return decode(RECORDING_JSON, bytes, 0, type);
  }

  /** Decodes what another process of this installation has encoded with {@link #toJson}. */
  public static <T> T fromJson(byte[] bytes, Class<T> type) throws IOException {
    return decode(JSON, bytes, 0, type);
  }

  private static <T> T decode(ObjectMapper json, byte[] bytes, int from, Class<T> type)
      throws IOException {
    T value = json.readValue(bytes, from, bytes.length - from, type);
    if (value == null) {
      throw new IOException("`null`: expected " + type.getSimpleName());
    }
    return value;
  }

  /** Encodes a record without the number of its type. */
  public static byte[] toJson(Object value) {
    try {
      return JSON.writeValueAsBytes(value);
    } catch (JsonProcessingException e) {
      throw new IllegalStateException("not to be written: " + value.getClass(), e);
    }
  }

  /**
   * Requires every field that is not {@code @Nullable}, and uses the names from {@link StoredName}.
   * The data of an older release lacks fields that were added later.
   */
  static class RequiredFieldIntrospector extends JacksonAnnotationIntrospector {
    private static final long serialVersionUID = 1L;

    @Override
    public @Nullable Boolean hasRequiredMarker(AnnotatedMember member) {
      return member instanceof AnnotatedParameter ? !isNullable(member) : null;
    }

    @Override
    public @Nullable PropertyName findNameForSerialization(Annotated annotated) {
      return storedName(annotated);
    }

    @Override
    public @Nullable PropertyName findNameForDeserialization(Annotated annotated) {
      return storedName(annotated);
    }

    private static @Nullable PropertyName storedName(Annotated annotated) {
      StoredName name = annotated.getAnnotation(StoredName.class);
      return name == null ? null : PropertyName.construct(name.value());
    }

    @Override
    public String[] findEnumValues(
        MapperConfig<?> config, AnnotatedClass type, Enum<?>[] values, String[] names) {
      for (AnnotatedField constant : type.fields()) {
        StoredName name = constant.getAnnotation(StoredName.class);
        for (int i = 0; name != null && i < values.length; i++) {
          if (values[i].name().equals(constant.getName())) {
            names[i] = name.value();
          }
        }
      }
      return names;
    }

    static boolean isNullable(Annotated annotated) {
      if (!(annotated instanceof AnnotatedParameter parameter)) {
        return false;
      }
      RecordComponent[] components = parameter.getDeclaringClass().getRecordComponents();
      return components != null
          && parameter.getIndex() < components.length
          && components[parameter.getIndex()]
              .getAnnotatedType()
              .isAnnotationPresent(Nullable.class);
    }
  }

  /** Rejects null in received messages, except for components that are marked {@code @Nullable}. */
  static final class NullRejectingIntrospector extends RequiredFieldIntrospector {
    private static final long serialVersionUID = 1L;

    @Override
    public JsonSetter.Value findSetterInfo(Annotated annotated) {
      return JsonSetter.Value.construct(isNullable(annotated) ? Nulls.SET : Nulls.FAIL, Nulls.FAIL);
    }
  }

  /** Reads the name of a task from its text. */
  private static final class TaskNameDeserializer extends JsonDeserializer<TaskName> {
    @Override
    public TaskName deserialize(JsonParser parser, DeserializationContext context)
        throws IOException {
      return TaskName.of(StringDeserializer.instance.deserialize(parser, context));
    }
  }

  @JsonTypeInfo(use = JsonTypeInfo.Id.SIMPLE_NAME, property = "kind")
  @JsonSubTypes({
    @JsonSubTypes.Type(ConditionExpression.All.class),
    @JsonSubTypes.Type(ConditionExpression.Any.class),
    @JsonSubTypes.Type(ConditionExpression.AttributeTest.class),
    @JsonSubTypes.Type(ConditionExpression.DateTest.class),
    @JsonSubTypes.Type(ConditionExpression.ResourceTest.class),
    @JsonSubTypes.Type(ConditionExpression.OperationTest.class)
  })
  private interface ConditionTypes {}

  @JsonAutoDetect(isGetterVisibility = JsonAutoDetect.Visibility.NONE)
  private interface OnlyComponents {}

  private static final class InstantDeserializer extends JsonDeserializer<Instant> {
    @Override
    public Instant deserialize(JsonParser parser, DeserializationContext context)
        throws IOException {
      return Instant.parse(StringDeserializer.instance.deserialize(parser, context));
    }
  }
}
