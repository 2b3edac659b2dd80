package park;

import dev.fencing.annotations.ClaimStatement;
import dev.fencing.annotations.ClaimTable;
import dev.fencing.annotations.FencingEpoch;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import org.springframework.jdbc.core.namedparam.MapSqlParameterSource;
import org.springframework.jdbc.core.namedparam.NamedParameterJdbcTemplate;
import dev.fencing.annotations.*;
import java.util.*;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.jdbc.core.namedparam.*;

@ClaimTable(value = "chore", keyColumns = "id", ticketColumn = "ticket")
class Board {
    record Chore(long id, @FencingEpoch String ticket) {}

    record Lease(String holder, String ticket) {
        static Lease of(String holder) {
            return new Lease(holder, holder + "/" + UUID.randomUUID());
        }
    }

    private static final String CLAIM = "UPDATE chore SET status = 'claimed', ticket = ? WHERE status = 'open' AND id = ?";
    private static final String NAMED = "UPDATE chore SET status = 'claimed', ticket = :ticket WHERE status = 'open' AND id = :id RETURNING id, ticket";
    private static final UUID ONCE = UUID.randomUUID();

    JdbcTemplate jdbc;
    NamedParameterJdbcTemplate named;
    String name;
    Chore last;

    private static String ticketFor(String holder) {
        return holder + ":" + UUID.randomUUID();
    }

    boolean finish(long id, @FencingEpoch String ticket) {
        return jdbc.update("UPDATE chore SET status = 'done' WHERE id = ? AND ticket = ? AND status = 'claimed'", id, ticket) == 1;
    }

    @ClaimStatement
    boolean take(long id, String ticket) {
        return jdbc.update(CLAIM, ticket, id) == 1;
    }

    @ClaimStatement
    boolean takeWith(long id, Lease lease) {
        return jdbc.update(CLAIM, lease.ticket(), id) == 1;
    }

    @ClaimStatement
    boolean takeByList(long id, String ticket) {
        List<Object> v = new ArrayList<>();
        v.add(ticket);
        v.add(id);
        return jdbc.update(CLAIM, v.toArray()) == 1;
    }

    // expect: none
    boolean workerJoins(long id) {
        String ticket = name + ":" + UUID.randomUUID();
        return take(id, ticket) && finish(id, ticket);
    }

    // expect: none
    boolean workerWithRecord(long id) {
        Lease lease = Lease.of(name);
        return takeWith(id, lease) && finish(id, lease.ticket());
    }

    // expect: none
    boolean workerWithList(long id) {
        String ticket = ticketFor(name);
        return takeByList(id, ticket) && finish(id, ticket);
    }

    // expect: EpochNotFromClaim
    boolean workerPresentsItsName(long id) {
        Lease lease = Lease.of(name);
        return takeWith(id, lease) && finish(id, lease.holder());
    }

    // expect: none
    @ClaimStatement
    List<Chore> list(long id) {
        List<Object> v = new ArrayList<>();
        v.add(UUID.randomUUID().toString());
        v.add(id);
        return jdbc.query(CLAIM + " RETURNING id, ticket", (row, n) -> new Chore(row.getLong("id"), row.getString("ticket")), v.toArray());
    }

    // expect: none
    @ClaimStatement
    List<Chore> listOfLocal(long id) {
        String t = UUID.randomUUID().toString();
        List<Object> v = new ArrayList<>(List.of(t));
        v.add(id);
        return jdbc.query(CLAIM + " RETURNING id, ticket", (row, n) -> new Chore(row.getLong("id"), row.getString("ticket")), v.toArray());
    }

    // expect: none
    @ClaimStatement
    List<Chore> copiedList(long id) {
        List<Object> first = Arrays.asList(UUID.randomUUID().toString(), id);
        List<Object> v = new ArrayList<>(first);
        return jdbc.query(CLAIM + " RETURNING id, ticket", (row, n) -> new Chore(row.getLong("id"), row.getString("ticket")), v.toArray());
    }

    // expect: UnfencedClaim
    @ClaimStatement
    List<Chore> changedBeforeTheCopy(long id) {
        List<Object> first = Arrays.asList(UUID.randomUUID().toString(), id);
        first.set(0, "node");
        List<Object> v = new ArrayList<>(first);
        return jdbc.query(CLAIM + " RETURNING id, ticket", (row, n) -> new Chore(row.getLong("id"), row.getString("ticket")), v.toArray());
    }

    // expect: UnfencedClaim
    @ClaimStatement
    List<Chore> changedAfterTheCopy(long id) {
        Object[] v = Arrays.asList(UUID.randomUUID().toString(), id).toArray();
        v[0] = "node";
        return jdbc.query(CLAIM + " RETURNING id, ticket", (row, n) -> new Chore(row.getLong("id"), row.getString("ticket")), v);
    }

    // expect: none
    @ClaimStatement
    List<Chore> array(long id) {
        Object[] v = {UUID.randomUUID().toString(), id};
        return jdbc.query(CLAIM + " RETURNING id, ticket", (row, n) -> new Chore(row.getLong("id"), row.getString("ticket")), v);
    }

    // expect: none
    @ClaimStatement
    List<Chore> joinedInList(long id) {
        List<Object> v = new ArrayList<>();
        v.add(name + ":" + UUID.randomUUID());
        v.add(id);
        return jdbc.query(CLAIM + " RETURNING id, ticket", (row, n) -> new Chore(row.getLong("id"), row.getString("ticket")), v.toArray());
    }

    // expect: none
    @ClaimStatement
    List<Chore> joined(long id) {
        String t = name + ":" + UUID.randomUUID();
        return jdbc.update(CLAIM, t, id) == 1 ? List.of(new Chore(id, t)) : List.of();
    }

    // expect: none
    @ClaimStatement
    List<Chore> formatted(long id) {
        String t = "%s:%s".formatted(name, UUID.randomUUID());
        return jdbc.update(CLAIM, t, id) == 1 ? List.of(new Chore(id, t)) : List.of();
    }

    // expect: none
    @ClaimStatement
    List<Chore> concatenated(long id) {
        return jdbc.query(CLAIM + " RETURNING id, ticket", (row, n) -> new Chore(row.getLong("id"), row.getString("ticket")), name.concat(UUID.randomUUID().toString()), id);
    }

    // expect: none
    @ClaimStatement
    List<Chore> fromHelper(long id) {
        String t = ticketFor(name);
        return jdbc.update(CLAIM, t, id) == 1 ? List.of(new Chore(id, t)) : List.of();
    }

    // expect: none
    @ClaimStatement
    List<Chore> inRecord(long id) {
        Chore c = new Chore(id, UUID.randomUUID().toString());
        return jdbc.update(CLAIM, c.ticket(), c.id()) == 1 ? List.of(c) : List.of();
    }

    // expect: none
    @ClaimStatement
    List<Chore> inOtherRecord(long id) {
        Lease l = Lease.of(name);
        return jdbc.update(CLAIM, l.ticket(), id) == 1 ? List.of(new Chore(id, l.ticket())) : List.of();
    }

    // expect: none
    @ClaimStatement
    List<Chore> inMap(long id) {
        return named.query(NAMED, Map.of("ticket", UUID.randomUUID().toString(), "id", id), (row, n) -> new Chore(row.getLong("id"), row.getString("ticket")));
    }

    // expect: none
    @ClaimStatement
    List<Chore> inSource(long id) {
        var v = new MapSqlParameterSource().addValue("ticket", UUID.randomUUID().toString()).addValue("id", id);
        return named.query(NAMED, v, (row, n) -> new Chore(row.getLong("id"), row.getString("ticket")));
    }

    // expect: UnfencedClaim
    @ClaimStatement
    List<Chore> nameInList(long id) {
        List<Object> v = new ArrayList<>();
        v.add(name);
        v.add(UUID.randomUUID().toString());
        return jdbc.query(CLAIM + " RETURNING id, ticket", (row, n) -> new Chore(row.getLong("id"), row.getString("ticket")), v.toArray());
    }

    // expect: UnfencedClaim
    @ClaimStatement
    List<Chore> replacedInList(long id) {
        List<Object> v = new ArrayList<>();
        v.add(UUID.randomUUID().toString());
        v.add(id);
        v.set(0, name);
        return jdbc.query(CLAIM + " RETURNING id, ticket", (row, n) -> new Chore(row.getLong("id"), row.getString("ticket")), v.toArray());
    }

    // expect: UnfencedClaim
    @ClaimStatement
    List<Chore> shiftedInList(long id) {
        List<Object> v = new ArrayList<>();
        v.add(UUID.randomUUID().toString());
        v.add(0, name);
        return jdbc.query(CLAIM + " RETURNING id, ticket", (row, n) -> new Chore(row.getLong("id"), row.getString("ticket")), v.toArray());
    }

    // expect: UnfencedClaim
    @ClaimStatement
    List<Chore> listForSeveralClaims(long id) {
        List<Object> v = new ArrayList<>();
        v.add(UUID.randomUUID().toString());
        v.add(id);
        List<Chore> all = new ArrayList<>();
        for (int i = 0; i < 2; i++) all.addAll(jdbc.query(CLAIM + " RETURNING id, ticket", (row, n) -> new Chore(row.getLong("id"), row.getString("ticket")), v.toArray()));
        return all;
    }

    // expect: UnfencedClaim
    @ClaimStatement
    List<Chore> oldTicketInList(long id) {
        List<Object> v = new ArrayList<>();
        v.add(last.ticket());
        v.add(UUID.randomUUID().toString());
        return jdbc.query(CLAIM + " RETURNING id, ticket", (row, n) -> new Chore(row.getLong("id"), row.getString("ticket")), v.toArray());
    }

    // expect: UnfencedClaim
    @ClaimStatement
    List<Chore> joinedWithField(long id) {
        return jdbc.query(CLAIM + " RETURNING id, ticket", (row, n) -> new Chore(row.getLong("id"), row.getString("ticket")), name + ":" + ONCE, id);
    }

    // expect: UnfencedClaim
    @ClaimStatement
    List<Chore> leftOutOfFormat(long id) {
        return jdbc.query(CLAIM + " RETURNING id, ticket", (row, n) -> new Chore(row.getLong("id"), row.getString("ticket")), "%s".formatted(name, UUID.randomUUID()), id);
    }

    // expect: UnfencedClaim
    @ClaimStatement
    List<Chore> cutByFormat(long id) {
        return jdbc.query(CLAIM + " RETURNING id, ticket", (row, n) -> new Chore(row.getLong("id"), row.getString("ticket")), String.format("%s:%.1s", name, UUID.randomUUID()), id);
    }

    // expect: UnfencedClaim
    @ClaimStatement
    List<Chore> otherComponent(long id) {
        return jdbc.query(CLAIM + " RETURNING id, ticket", (row, n) -> new Chore(row.getLong("id"), row.getString("ticket")), Lease.of(name).holder(), id);
    }

    // expect: none
    int freeOne(long id, String next) {
        return jdbc.update("UPDATE chore SET status = ?, ticket = NULL, lease_expires_at = NULL WHERE id = ? AND status = 'claimed' AND (lease_expires_at IS NULL OR lease_expires_at < now())", next, id);
    }

    // expect: UnfencedAcknowledgement
    int freeRunning(long id, String next) {
        return jdbc.update("UPDATE chore SET status = ?, ticket = NULL, lease_expires_at = NULL WHERE id = ? AND status = 'claimed'", next, id);
    }

    // expect: UnfencedClaim
    int keepTicket(long id, String next) {
        return jdbc.update("UPDATE chore SET status = ?, lease_expires_at = NULL WHERE id = ? AND status = 'claimed' AND (lease_expires_at IS NULL OR lease_expires_at < now())", next, id);
    }

    interface Chores {
        // expect: none
        @ClaimStatement
        @org.apache.ibatis.annotations.Update("UPDATE chore SET status = 'claimed', ticket = #{ticket} WHERE status = 'open' AND id = 1")
        int byTicket(Lease lease);

        // expect: UnfencedClaim
        @ClaimStatement
        @org.apache.ibatis.annotations.Update("UPDATE chore SET status = 'claimed', ticket = #{holder} WHERE status = 'open' AND id = 1")
        int byHolder(Lease lease);
    }

    boolean throughMapper(Chores chores) {
        return chores.byTicket(Lease.of(name)) == 1 || chores.byHolder(Lease.of(name)) == 1;
    }
}
