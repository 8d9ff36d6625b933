import java.io.IOException;
import java.io.PrintStream;
import java.io.UncheckedIOException;
import java.lang.reflect.Array;
import java.lang.reflect.Field;
import java.lang.reflect.Modifier;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.StringJoiner;
import java.util.concurrent.atomic.AtomicInteger;

/**
 * A logger for your own Raft. It writes what each server does into the file that the variable RAFT_TRACE names; a %p in
 * the name becomes the number of the process. Copy this file into your package, and give your server a field
 * {@code RaftLog tr} and this helper. With snapshots, add "snapshotIndex" and "snapshotTerm".
 *
 * <pre>
 * void trace(String what, Object... pairs) {
 *   tr.writeState(what, pairs, log, "role", role, "currentTerm", currentTerm, "votedFor", votedFor,
 *       "commitIndex", commitIndex);
 * }
 * </pre>
 */
public final class RaftLog {
  private static final String PATH = System.getenv().getOrDefault("RAFT_TRACE", "");
  private static final AtomicInteger RUNS = new AtomicInteger();
  private static PrintStream file;

  private final String who;
  private List<?> told = List.of();

  /** Belongs to one run of one server. A server that starts again gets a new one. */
  public RaftLog(Object server) {
    who = members("server", server, "run", RUNS.incrementAndGet());
  }

  /** Begins a cluster, such as the next test. servers is their number, or a list of their names. */
  public static void cluster(String name, Object servers, Object... pairs) {
    if (!PATH.isEmpty()) line("Cluster", members("name", name, "servers", servers) + members(pairs));
  }

  /** For MessageSent, Applied and Crashed, which have no state. */
  public void write(String what, Object... pairs) {
    if (!PATH.isEmpty()) line(what, who + members(pairs));
  }

  /** Call it when the work is done, while you hold the server's lock. */
  public void writeState(String what, Object[] pairs, List<?> log, Object... state) {
    if (PATH.isEmpty()) return;
    List<?> entries = new ArrayList<>(log);
    int same = 0;
    while (same < Math.min(entries.size(), told.size()) && entries.get(same) == told.get(same)) same++;
    boolean isOther = same < Math.max(entries.size(), told.size());
    String change = isOther ? members("logFrom", same, "log", entries.subList(same, entries.size())) : "";
    told = entries;
    line(what, who + members(pairs) + members(state) + change);
  }

  private static synchronized void line(String what, String members) {
    try {
      if (file == null) file = new PrintStream(PATH.replace("%p", "" + ProcessHandle.current().pid()), "UTF-8");
    } catch (IOException error) {
      throw new UncheckedIOException("RAFT_TRACE names no file that can be written", error);
    }
    long atUs = ChronoUnit.MICROS.between(Instant.EPOCH, Instant.now());
    file.println("{\"atUs\":" + atUs + members("type", what) + members + "}");
  }

  private static String members(Object... pairs) {
    StringBuilder text = new StringBuilder();
    for (int i = 0; i + 1 < pairs.length; i += 2) text.append("," + json(pairs[i]) + ":" + json(pairs[i + 1]));
    return text.toString();
  }

  private static String json(Object value) {
    if (value == null || value instanceof Number || value instanceof Boolean) return String.valueOf(value);
    if (value instanceof Optional) return json(((Optional<?>) value).orElse(null));
    StringJoiner list = new StringJoiner(",", "[", "]");
    StringJoiner object = new StringJoiner(",", "{", "}");
    if (value instanceof Iterable) {
      for (Object item : (Iterable<?>) value) list.add(json(item));
      return list.toString();
    }
    if (value.getClass().isArray()) {
      for (int i = 0; i < Array.getLength(value); i++) list.add(json(Array.get(value, i)));
      return list.toString();
    }
    if (value instanceof Map) {
      ((Map<?, ?>) value).forEach((name, member) -> object.add(quoted("" + name) + ":" + json(member)));
      return object.toString();
    }
    if (value instanceof Enum || value.getClass().getName().startsWith("java.")) return quoted(value.toString());
    for (Class<?> type = value.getClass(); type != null; type = type.getSuperclass()) {
      for (Field field : type.getDeclaredFields()) {
        if (Modifier.isStatic(field.getModifiers()) || field.isSynthetic() || !field.trySetAccessible()) continue;
        try {
          object.add(quoted(field.getName()) + ":" + json(field.get(value)));
        } catch (IllegalAccessException error) {
          throw new IllegalStateException(error);
        }
      }
    }
    return object.toString();
  }

  private static String quoted(String text) {
    StringBuilder quoted = new StringBuilder("\"");
    for (char letter : text.toCharArray()) {
      quoted.append(letter < ' ' || letter == '"' || letter == '\\' ? String.format("\\u%04x", (int) letter) : letter);
    }
    return quoted + "\"";
  }
}
