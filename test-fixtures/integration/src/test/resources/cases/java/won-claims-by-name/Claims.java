package example;

import dev.fencing.annotations.ClaimStatement;
import dev.fencing.annotations.FencingEpoch;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.atomic.AtomicLong;
import org.apache.ibatis.annotations.Mapper;
import org.apache.ibatis.annotations.Param;
import org.apache.ibatis.annotations.Select;
import org.apache.ibatis.annotations.Update;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.stereotype.Service;
import org.springframework.transaction.annotation.Transactional;

/** Neither the name of a method nor the text of a key shows which rows a claim has won. */
@Service
@Transactional
public class Claims {
    public record Job(long id, @FencingEpoch long epoch) {}

    public record Seen(long id, long leaseEpoch) {}

    static final String FREE = "UPDATE jobs SET status = 'claimed', lease_epoch = lease_epoch + 1 WHERE status = 'pending' AND ";
    static final String READ = "SELECT id, lease_epoch FROM jobs WHERE ";
    static final String LIST = "id IN <foreach collection='all' item='row' open='(' separator=',' close=')'>#{row.id}</foreach>";

    @Mapper
    interface Rows {
        @Select(READ + "status = 'pending'")
        List<Seen> due();

        @Update(FREE + "id = #{id}")
        int takeForBatch(@Param("id") long id);

        @Update(FREE + "id = #{id}")
        int take(@Param("id") long id);

        @Update("<script>" + FREE + LIST + "</script>")
        int takeAll(@Param("all") List<Seen> all);

        @Select("<script>" + READ + LIST + "</script>")
        List<Job> findAll(@Param("all") List<Seen> all);

        @Select(READ + "id = #{id}")
        Job find(long id);

        @Select("SELECT id, lease_epoch FROM jobs LIMIT 1")
        Job any();
    }

    JdbcTemplate jdbc;
    Rows rows;
    long last;

    // expect: UnfencedClaim
    @ClaimStatement
    public List<Job> namedAsBatch() {
        List<Seen> due = rows.due();
        for (Seen row : due) {
            if (rows.takeForBatch(row.id()) == 1) return rows.findAll(due);
        }
        return List.of();
    }

    // expect: UnfencedClaim
    @ClaimStatement
    public List<Job> halfOfTheKeys() {
        List<Seen> due = rows.due();
        List<Seen> some = firstHalf(due);
        if (rows.takeAll(some) != some.size()) throw new IllegalStateException();
        return rows.findAll(due);
    }

    // expect: none
    @ClaimStatement
    public List<Job> sameHalfOfTheKeys() {
        List<Seen> due = rows.due();
        List<Seen> some = firstHalf(due);
        if (rows.takeAll(some) != some.size()) throw new IllegalStateException();
        return rows.findAll(some);
    }

    // expect: none
    @ClaimStatement
    public List<Job> copyOfTheKeys() {
        List<Seen> due = rows.due();
        if (rows.takeAll(copy(due)) != due.size()) throw new IllegalStateException();
        return rows.findAll(due);
    }

    // expect: UnfencedClaim
    @ClaimStatement
    public List<Job> sizeOfAnotherList(List<String> workers) {
        List<Seen> due = rows.due();
        int count = rows.takeAll(due);
        if (count == 0 || count != workers.size()) throw new IllegalStateException();
        return rows.findAll(due);
    }

    // expect: UnfencedClaim
    @ClaimStatement
    public Job twoKeysOfAQueue(Queue<Long> queue) {
        return rows.take(nextId(queue)) == 1 ? rows.find(nextId(queue)) : null;
    }

    // expect: UnfencedClaim
    @ClaimStatement
    public Job twoKeysOfAField(long step) {
        return rows.take(advance(step)) == 1 ? rows.find(advance(step)) : null;
    }

    // expect: UnfencedClaim
    @ClaimStatement
    public Job twoKeysOfACounter(AtomicLong ids) {
        return rows.take(ids.incrementAndGet()) == 1 ? rows.find(ids.incrementAndGet()) : null;
    }

    // expect: none
    @ClaimStatement
    public Job oneKeyOfAQueue(Queue<Long> queue) {
        long id = nextId(queue);
        return rows.take(id) == 1 ? rows.find(id) : null;
    }

    // expect: none
    @ClaimStatement
    public Job convertedTwice(String id) {
        return rows.take(parse(id)) == 1 ? rows.find(parse(id)) : null;
    }

    // expect: UnfencedClaim
    @ClaimStatement
    public List<Job> everySecondIndex() {
        List<Seen> due = rows.due();
        for (int i = 0; i < due.size(); i++) {
            if (rows.take(due.get(i++).id()) == 0) throw new IllegalStateException();
        }
        return rows.findAll(due);
    }

    // expect: none
    @ClaimStatement
    public List<Job> everyIndex() {
        List<Seen> due = rows.due();
        for (int i = 0; i < due.size(); i++) {
            if (rows.take(due.get(i).id()) == 0) throw new IllegalStateException();
        }
        return rows.findAll(due);
    }

    // expect: UnfencedClaim
    @ClaimStatement
    public List<Job> helperTakesTheFirst() {
        List<Seen> due = rows.due();
        return takeFirst(due) ? rows.findAll(due) : List.of();
    }

    // expect: UnfencedClaim
    @ClaimStatement
    public Job anyRow(long id) {
        return rows.take(id) == 1 ? rows.any() : null;
    }

    // expect: UnfencedClaim
    @ClaimStatement
    public Job eitherKey(long id, long other) {
        return takeEither(id, other) ? rows.find(id) : null;
    }

    private boolean takeFirst(List<Seen> all) { return jdbc.update(FREE + "id = ?", all.get(0).id()) == 1; }

    private boolean takeEither(long id, long other) { return jdbc.update(FREE + "id = ?", id) == 1 || jdbc.update(FREE + "id = ?", other) == 1; }

    private long advance(long step) { return last += step; }

    private static long nextId(Queue<Long> queue) { return queue.remove(); }

    private static long parse(String id) { return Long.parseLong(id.strip()); }

    private static List<Seen> firstHalf(List<Seen> all) { return all.subList(0, all.size() / 2); }

    private static List<Seen> copy(List<Seen> all) { return all.stream().toList(); }
}
