package dev.drover.fencing.slots;

import dev.drover.model.status.NodeFlag;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The times of the latest fencings of one member, oldest first.
 *
 * @param devices a hash of the devices' settings, because the times say nothing about others
 */
public record MeasuredTimes(int devices, List<DeviceTimes> latest) {
  /** One slow fencing must not lengthen every later takeover. */
  private static final int LIMIT = 5;

  private static final Pattern FORMAT = Pattern.compile("\\d{1,5}( \\d{1,9}/\\d{1,9}){1,5}");

  /** The flag of the member that was fenced. */
  public static final NodeFlag<MeasuredTimes> FLAG =
      new NodeFlag<>("fencing-times", MeasuredTimes::parse, MeasuredTimes::format);

  /** Returns these times with a further fencing. */
  public MeasuredTimes with(DeviceTimes times) {
    List<DeviceTimes> all = new ArrayList<>(latest);
    all.add(times);
    return new MeasuredTimes(devices, all.subList(Math.max(0, all.size() - LIMIT), all.size()));
  }

  /** Returns the slot that allows the slowest times; an unmeasured one if there are none. */
  public FencingSlot slot() {
    if (latest.isEmpty()) {
      return FencingSlot.UNMEASURED;
    }
    return latest.stream()
        .map(times -> new FencingSlot(0, times.statusMs(), times.offMs()))
        .reduce(FencingSlot.SHORTEST, FencingSlot::covering);
  }

  private String format() {
    return latest.stream()
        .map(times -> times.statusMs() + "/" + times.offMs())
        .collect(Collectors.joining(" ", devices + " ", ""));
  }

  private static @Nullable MeasuredTimes parse(String text) {
    if (!FORMAT.matcher(text).matches()) {
      return null;
    }
    String[] words = text.split(" ", -1);
    return new MeasuredTimes(
        Integer.parseInt(words[0]),
        Stream.of(words)
            .skip(1)
            .map(word -> word.split("/", -1))
            .map(pair -> new DeviceTimes(Long.parseLong(pair[0]), Long.parseLong(pair[1])))
            .toList());
  }
}
