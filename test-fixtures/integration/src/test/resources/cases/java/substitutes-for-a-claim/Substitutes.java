import dev.fencing.annotations.*;
import java.time.*;
import java.util.*;
import java.util.concurrent.atomic.AtomicLong;
import org.springframework.jdbc.core.JdbcTemplate;

record Task(long id, @FencingEpoch long epoch, long expires) {}

record Tasks(List<Task> all) {
    static final Tasks NONE = new Tasks(List.of());
    static Tasks none() { return new Tasks(Collections.emptyList()); }
    static Tasks of(long id, long epoch) { return new Tasks(List.of(new Task(id, epoch, 0))); }
}

interface Leases {
    @ClaimStatement long claim(long id);
}

interface Batches {
    @ClaimStatement Tasks claim(long id);
}

interface Lists {
    @ClaimStatement List<Task> claim(long id);
}

class Util {
    static final AtomicLong LAST = new AtomicLong();
    static final List<Task> WAITING = new ArrayList<>();
    static long next() { return LAST.incrementAndGet(); }
    static long stamp() { return System.currentTimeMillis(); }
    static List<Task> nothing() { return new ArrayList<>(); }
}

interface Counter { long next(); void close(); }

class Counting implements Counter {
    long last;
    public long next() { return ++last; }
    public void close() {}
}

class Reading implements Counter {
    JdbcTemplate jdbc;
    public long next() { return jdbc.queryForObject("SELECT MAX(lease_epoch) FROM jobs", Long.class); }
    public void close() {}
}

// expect: UnverifiableEpoch
class WithHelper implements Leases {
    final Map<Long, Long> epochs = new HashMap<>();
    private long raise(long id) { return epochs.merge(id, 1L, Long::sum); }
    public long claim(long id) { return raise(id); }
}

// expect: UnverifiableEpoch
class WithTwoHelpers implements Leases {
    final Map<Long, Long> epochs = new HashMap<>();
    private long raise(long id) { return store(id, 1); }
    private long store(long id, long step) { return epochs.merge(id, step, Long::sum); }
    public long claim(long id) { long epoch = raise(id); return epoch; }
}

// expect: UnverifiableEpoch
class WithStaticHelper implements Leases {
    public long claim(long id) { return Util.next(); }
}

// expect: UnverifiableEpoch
class WithOtherObject implements Leases {
    final Counting counter = new Counting();
    public long claim(long id) { return counter.next(); }
}

// expect: UnverifiableEpoch
class WithUnknownCallee implements Leases {
    Counter counter;
    public long claim(long id) { return counter.next(); }
}

// expect: UnverifiableEpoch
class WithExpiry implements Lists {
    final Map<Long, Long> epochs = new HashMap<>();
    private Task task(long id) { return new Task(id, epochs.merge(id, 1L, Long::sum), Util.stamp() + 30_000); }
    public List<Task> claim(long id) { return List.of(task(id)); }
}

// expect: UnverifiableEpoch
class WithStream implements Lists {
    final List<Long> ids = new ArrayList<>();
    final AtomicLong last = new AtomicLong();
    private List<Long> ids() { return ids; }
    private Task task(long id) { return new Task(id, last.incrementAndGet(), 0); }
    public List<Task> claim(long id) { return ids().stream().map(this::task).toList(); }
}

// expect: UnverifiableEpoch
class WithFactory implements Batches {
    long last;
    public Tasks claim(long id) { long epoch = ++last; return Tasks.of(id, epoch); }
}

// expect: UnverifiableEpoch, EpochNotFromClaim
class AlsoWrites implements Leases {
    long last;
    void finish(long id, @FencingEpoch long epoch) {}
    public long claim(long id) { long epoch = ++last; finish(id, epoch); return epoch; }
}

// expect: UnverifiableEpoch
class WithLocalList implements Lists {
    long last;
    public List<Task> claim(long id) { List<Task> all = new ArrayList<>(); all.add(new Task(id, ++last, 0)); return all; }
}

// expect: UnverifiableEpoch
class SharedList implements Lists {
    public List<Task> claim(long id) { return Util.WAITING; }
}

// expect: UnverifiableEpoch
class Recursive implements Leases {
    long last;
    private long raise(long id) { return id > 0 ? raise(id - 1) : ++last; }
    public long claim(long id) { return raise(id); }
}

// expect: none
class NoTasks implements Batches {
    public Tasks claim(long id) { return Tasks.none(); }
}

// expect: none
class NoTasksInAConstant implements Batches {
    public Tasks claim(long id) { return Tasks.NONE; }
}

// expect: none
class NoTasksInPlace implements Batches {
    public Tasks claim(long id) { return new Tasks(List.of()); }
}

// expect: none
class NoList implements Lists {
    public List<Task> claim(long id) { return Util.nothing(); }
}

// expect: none
class NoEpoch implements Leases {
    private long none() { return -1; }
    public long claim(long id) { return none(); }
}

// expect: UnfencedClaim, EpochNotFromClaim
class FilledLater implements Lists {
    public List<Task> claim(long id) { List<Task> all = Util.nothing(); all.add(new Task(id, 1, 0)); return all; }
}

// expect: UnfencedClaim, EpochNotFromClaim
class ConstantInFactory implements Batches {
    public Tasks claim(long id) { return Tasks.of(id, 1); }
}

// expect: UnfencedClaim, EpochNotFromClaim
class ZeroAsEpoch implements Batches {
    public Tasks claim(long id) { return Tasks.of(id, 0); }
}

// expect: UnfencedClaim, EpochNotFromClaim
class ClockInFactory implements Batches {
    int calls;
    public Tasks claim(long id) { calls++; return Tasks.of(id, Util.stamp()); }
}

// expect: UnfencedClaim, EpochNotFromClaim
class ClockInHelper implements Leases {
    Clock clock;
    private long next() { return clock.millis() + 1; }
    public long claim(long id) { return next(); }
}

// expect: UnfencedClaim, EpochNotFromClaim
class ClockBehindConversion implements Leases {
    Clock clock;
    private Instant time() { return clock.instant(); }
    public long claim(long id) { return time().toEpochMilli(); }
}

// expect: UnfencedClaim, EpochNotFromClaim
class DateInHelper implements Leases {
    int calls;
    private long next() { calls++; return new Date().getTime(); }
    public long claim(long id) { return next(); }
}

// expect: UnfencedClaim
class ConstantInHelper implements Leases {
    static final long FIRST = 1;
    int calls;
    private long next() { calls++; return FIRST; }
    public long claim(long id) { return next(); }
}

// expect: UnfencedClaim
class QueryInHelper implements Leases {
    JdbcTemplate jdbc;
    private long read(long id) { return jdbc.queryForObject("SELECT lease_epoch FROM jobs WHERE id = ?", Long.class, id); }
    public long claim(long id) { return read(id); }
}

// expect: UnfencedClaim
class QueryThroughField implements Leases {
    Reading reading;
    long last;
    private void load() { last = reading.next(); }
    private long last() { return last; }
    public long claim(long id) { load(); return last(); }
}

// expect: UnfencedClaim
class KeyAsEpoch implements Leases {
    private long same(long id) { return id; }
    public long claim(long id) { return same(id); }
}

class Beans {
    // expect: UnverifiableEpoch
    Leases inMemory() {
        AtomicLong last = new AtomicLong();
        return id -> last.incrementAndGet();
    }

    // expect: none
    Batches switchedOff() {
        return id -> Tasks.none();
    }

    // expect: UnfencedClaim
    Leases clock(Clock clock) {
        return id -> clock.millis();
    }
}
