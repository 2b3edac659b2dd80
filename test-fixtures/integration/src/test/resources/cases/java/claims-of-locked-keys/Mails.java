import dev.fencing.annotations.*;
import jakarta.persistence.*;
import java.time.Instant;
import java.util.*;
import java.util.stream.Collectors;
import org.apache.ibatis.annotations.Mapper;
import org.apache.ibatis.annotations.Param;
import org.apache.ibatis.annotations.Select;
import org.apache.ibatis.annotations.Update;
import org.springframework.data.jpa.repository.JpaRepository;
import org.springframework.data.jpa.repository.Lock;
import org.springframework.data.jpa.repository.Modifying;
import org.springframework.data.jpa.repository.Query;
import org.springframework.transaction.annotation.Propagation;
import org.springframework.transaction.annotation.Transactional;

enum Status { NEW, BUSY, SENT }

@Entity
@Table(name = "mail")
@ClaimTable(value = "mail", keyColumns = "id", ticketColumn = "ticket", claimedStatuses = "BUSY")
class Letter {
    @Id @Column(name = "id") Long number;
    @Enumerated(EnumType.STRING) @Column(name = "status") Status state;
    String ticket;
    @Column(name = "lease_expires_at") Instant until;
    Long replyTo;
    Long getNumber() { return number; }
    Long getReplyTo() { return replyTo; }
    Long isNumber() { return replyTo; }
}

record Claim(Long id, @FencingEpoch String ticket) {}

class Keys {
    static Long getNumber(Letter letter) { return letter.replyTo; }
    static void extend(List<Long> ids) { ids.add(7L); }
    static void log(List<Long> ids) { System.out.println(ids.size()); }
}

// expect: none
interface IdsRows extends JpaRepository<Letter, Long> {
    @Query(nativeQuery = true, value = "SELECT id FROM mail WHERE status = 'NEW' OR status = 'BUSY' AND lease_expires_at < now() LIMIT 50 FOR UPDATE SKIP LOCKED") List<Long> due();
    @Modifying @Query(nativeQuery = true, value = "UPDATE mail SET status = 'BUSY', ticket = :ticket, lease_expires_at = now() + interval '1 minute' WHERE id IN (:ids)")
    int take(Collection<Long> ids, String ticket);
}
class Ids {
    IdsRows rows;
    @ClaimStatement @Transactional
    public List<Claim> claim() {
        List<Long> ids = rows.due();
        String ticket = UUID.randomUUID().toString();
        if (rows.take(ids, ticket) != ids.size()) throw new IllegalStateException();
        return ids.stream().map(id -> new Claim(id, ticket)).toList();
    }
}

// expect: none
interface LoggedIdsRows extends JpaRepository<Letter, Long> {
    @Query(nativeQuery = true, value = "SELECT id FROM mail WHERE status = 'NEW' OR status = 'BUSY' AND lease_expires_at < now() LIMIT 50 FOR UPDATE SKIP LOCKED") List<Long> due();
    @Modifying @Query(nativeQuery = true, value = "UPDATE mail SET status = 'BUSY', ticket = :ticket, lease_expires_at = now() + interval '1 minute' WHERE id IN (:ids)")
    int take(Collection<Long> ids, String ticket);
}
class LoggedIds {
    LoggedIdsRows rows;
    @ClaimStatement @Transactional
    public List<Claim> claim() {
        List<Long> ids = rows.due(); Keys.log(ids);
        String ticket = UUID.randomUUID().toString();
        if (rows.take(ids, ticket) != ids.size()) throw new IllegalStateException();
        return ids.stream().map(id -> new Claim(id, ticket)).toList();
    }
}

// expect: none
interface EntitiesRows extends JpaRepository<Letter, Long> {
    @Query(nativeQuery = true, value = "SELECT * FROM mail WHERE status = 'NEW' OR status = 'BUSY' AND lease_expires_at < now() LIMIT 50 FOR UPDATE SKIP LOCKED") List<Letter> due();
    @Modifying @Query(nativeQuery = true, value = "UPDATE mail SET status = 'BUSY', ticket = :ticket, lease_expires_at = now() + interval '1 minute' WHERE id = :id")
    int take(Long id, String ticket);
}
class Entities {
    EntitiesRows rows;
    @ClaimStatement @Transactional
    public List<Claim> claim() {
        List<Long> ids = rows.due().stream().map(Letter::getNumber).toList();
        String ticket = UUID.randomUUID().toString();
        for (Long id : ids) rows.take(id, ticket);
        return ids.stream().map(id -> new Claim(id, ticket)).toList();
    }
}

// expect: none
interface EntitiesAtOnceRows extends JpaRepository<Letter, Long> {
    @Query(nativeQuery = true, value = "SELECT * FROM mail WHERE status = 'NEW' OR status = 'BUSY' AND lease_expires_at < now() LIMIT 50 FOR UPDATE SKIP LOCKED") List<Letter> due();
    @Modifying @Query(nativeQuery = true, value = "UPDATE mail SET status = 'BUSY', ticket = :ticket, lease_expires_at = now() + interval '1 minute' WHERE id IN (:ids)")
    int take(Collection<Long> ids, String ticket);
}
class EntitiesAtOnce {
    EntitiesAtOnceRows rows;
    @ClaimStatement @Transactional
    public List<Claim> claim() {
        List<Long> ids = rows.due().stream().map(Letter::getNumber).toList();
        String ticket = UUID.randomUUID().toString();
        if (rows.take(ids, ticket) != ids.size()) throw new IllegalStateException();
        return ids.stream().map(id -> new Claim(id, ticket)).toList();
    }
}

// expect: none
interface CollectedRows extends JpaRepository<Letter, Long> {
    @Query(nativeQuery = true, value = "SELECT * FROM mail WHERE status = 'NEW' OR status = 'BUSY' AND lease_expires_at < now() LIMIT 50 FOR UPDATE SKIP LOCKED") List<Letter> due();
    @Modifying @Query(nativeQuery = true, value = "UPDATE mail SET status = 'BUSY', ticket = :ticket, lease_expires_at = now() + interval '1 minute' WHERE id IN (:ids)")
    int take(Collection<Long> ids, String ticket);
}
class Collected {
    CollectedRows rows;
    @ClaimStatement @Transactional
    public List<Claim> claim() {
        List<Letter> due = rows.due();
        Set<Long> ids = due.stream().filter(each -> each.replyTo == null).map(each -> each.number).collect(Collectors.toSet());
        String ticket = UUID.randomUUID().toString();
        if (rows.take(ids, ticket) != ids.size()) throw new IllegalStateException();
        return ids.stream().map(id -> new Claim(id, ticket)).toList();
    }
}

// expect: none
interface LoopedRows extends JpaRepository<Letter, Long> {
    @Query(nativeQuery = true, value = "SELECT * FROM mail WHERE status = 'NEW' OR status = 'BUSY' AND lease_expires_at < now() LIMIT 50 FOR UPDATE SKIP LOCKED") List<Letter> due();
    @Modifying @Query(nativeQuery = true, value = "UPDATE mail SET status = 'BUSY', ticket = :ticket, lease_expires_at = now() + interval '1 minute' WHERE id IN (:ids)")
    int take(Collection<Long> ids, String ticket);
}
class Looped {
    LoopedRows rows;
    @ClaimStatement @Transactional
    public List<Claim> claim() {
        List<Long> ids = new ArrayList<>();
        for (Letter each : rows.due()) ids.add(each.getNumber());
        String ticket = UUID.randomUUID().toString();
        if (rows.take(ids, ticket) != ids.size()) throw new IllegalStateException();
        return ids.stream().map(id -> new Claim(id, ticket)).toList();
    }
}

// expect: none
interface ClaimInJpqlRows extends JpaRepository<Letter, Long> {
    @Query(nativeQuery = true, value = "SELECT id FROM mail WHERE status = 'NEW' OR status = 'BUSY' AND lease_expires_at < now() LIMIT 50 FOR UPDATE SKIP LOCKED") List<Long> due();
    @Modifying @Query("UPDATE Letter m SET m.state = Status.BUSY, m.ticket = :ticket, m.until = :until WHERE m.number IN :ids")
    int take(List<Long> ids, String ticket, Instant until);
}
class ClaimInJpql {
    ClaimInJpqlRows rows;
    @ClaimStatement @Transactional
    public List<Claim> claim() {
        List<Long> ids = rows.due();
        String ticket = UUID.randomUUID().toString();
        if (rows.take(ids, ticket, Instant.now().plusSeconds(60)) != ids.size()) throw new IllegalStateException();
        return ids.stream().map(id -> new Claim(id, ticket)).toList();
    }
}

// expect: none
interface LockInJpqlRows extends JpaRepository<Letter, Long> {
    @Lock(LockModeType.PESSIMISTIC_WRITE) @Query("SELECT m FROM Letter m WHERE m.state = Status.NEW OR m.state = Status.BUSY AND m.until < CURRENT_TIMESTAMP") List<Letter> due();
    @Modifying @Query(nativeQuery = true, value = "UPDATE mail SET status = 'BUSY', ticket = :ticket, lease_expires_at = now() + interval '1 minute' WHERE id IN (:ids)")
    int take(Collection<Long> ids, String ticket);
}
class LockInJpql {
    LockInJpqlRows rows;
    @ClaimStatement @Transactional
    public List<Claim> claim() {
        List<Long> ids = rows.due().stream().map(Letter::getNumber).toList();
        String ticket = UUID.randomUUID().toString();
        if (rows.take(ids, ticket) != ids.size()) throw new IllegalStateException();
        return ids.stream().map(id -> new Claim(id, ticket)).toList();
    }
}

// expect: none
interface BothInJpqlRows extends JpaRepository<Letter, Long> {
    @Lock(LockModeType.PESSIMISTIC_WRITE) @Query("SELECT m FROM Letter m WHERE m.state = Status.NEW OR m.state = Status.BUSY AND m.until < CURRENT_TIMESTAMP") List<Letter> due();
    @Modifying @Query("UPDATE Letter m SET m.state = Status.BUSY, m.ticket = :ticket, m.until = :until WHERE m.number IN :ids")
    int take(List<Long> ids, String ticket, Instant until);
}
class BothInJpql {
    BothInJpqlRows rows;
    @ClaimStatement @Transactional
    public List<Claim> claim() {
        List<Long> ids = rows.due().stream().map(Letter::getNumber).toList();
        String ticket = UUID.randomUUID().toString();
        if (rows.take(ids, ticket, Instant.now().plusSeconds(60)) != ids.size()) throw new IllegalStateException();
        return ids.stream().map(id -> new Claim(id, ticket)).toList();
    }
}

// expect: none
interface DerivedRows extends JpaRepository<Letter, Long> {
    @Lock(LockModeType.PESSIMISTIC_WRITE) List<Letter> findTop50ByState(Status state);
    @Modifying @Query("UPDATE Letter m SET m.state = Status.BUSY, m.ticket = :ticket, m.until = :until WHERE m.number IN :ids")
    int take(List<Long> ids, String ticket, Instant until);
}
class Derived {
    DerivedRows rows;
    @ClaimStatement @Transactional
    public List<Claim> claim() {
        List<Long> ids = rows.findTop50ByState(Status.NEW).stream().map(Letter::getNumber).toList();
        String ticket = UUID.randomUUID().toString();
        if (rows.take(ids, ticket, Instant.now().plusSeconds(60)) != ids.size()) throw new IllegalStateException();
        return ids.stream().map(id -> new Claim(id, ticket)).toList();
    }
}

// expect: none
@Mapper
interface MappedRows {
    @Select("SELECT id FROM mail WHERE status = 'NEW' LIMIT 50 FOR UPDATE") List<Long> due();
    @Update("<script>UPDATE mail SET status = 'BUSY', ticket = #{ticket}, lease_expires_at = now() + interval '1 minute' WHERE id IN <foreach collection='ids' item='id' open='(' separator=',' close=')'>#{id}</foreach></script>")
    int take(@Param("ids") List<Long> ids, @Param("ticket") String ticket);
}
class Mapped {
    MappedRows rows;
    @ClaimStatement @Transactional
    public List<Claim> claim() {
        List<Long> ids = rows.due();
        String ticket = UUID.randomUUID().toString();
        if (rows.take(ids, ticket) != ids.size()) throw new IllegalStateException();
        return ids.stream().map(id -> new Claim(id, ticket)).toList();
    }
}

// expect: UnfencedClaim
@Mapper
interface MappedWithoutLockRows {
    @Select("SELECT id FROM mail WHERE status = 'NEW' LIMIT 50") List<Long> due();
    @Update("<script>UPDATE mail SET status = 'BUSY', ticket = #{ticket}, lease_expires_at = now() + interval '1 minute' WHERE id IN <foreach collection='ids' item='id' open='(' separator=',' close=')'>#{id}</foreach></script>")
    int take(@Param("ids") List<Long> ids, @Param("ticket") String ticket);
}
class MappedWithoutLock {
    MappedWithoutLockRows rows;
    @ClaimStatement @Transactional
    public List<Claim> claim() {
        List<Long> ids = rows.due();
        String ticket = UUID.randomUUID().toString();
        if (rows.take(ids, ticket) != ids.size()) throw new IllegalStateException();
        return ids.stream().map(id -> new Claim(id, ticket)).toList();
    }
}

// expect: UnfencedClaim
interface NoLockRows extends JpaRepository<Letter, Long> {
    @Query(nativeQuery = true, value = "SELECT id FROM mail WHERE status = 'NEW' OR status = 'BUSY' AND lease_expires_at < now() LIMIT 50") List<Long> due();
    @Modifying @Query(nativeQuery = true, value = "UPDATE mail SET status = 'BUSY', ticket = :ticket, lease_expires_at = now() + interval '1 minute' WHERE id IN (:ids)")
    int take(Collection<Long> ids, String ticket);
}
class NoLock {
    NoLockRows rows;
    @ClaimStatement @Transactional
    public List<Claim> claim() {
        List<Long> ids = rows.due();
        String ticket = UUID.randomUUID().toString();
        if (rows.take(ids, ticket) != ids.size()) throw new IllegalStateException();
        return ids.stream().map(id -> new Claim(id, ticket)).toList();
    }
}

// expect: UnfencedClaim
interface NoLockInJpqlRows extends JpaRepository<Letter, Long> {
    @Query("SELECT m FROM Letter m WHERE m.state = Status.NEW OR m.state = Status.BUSY AND m.until < CURRENT_TIMESTAMP") List<Letter> due();
    @Modifying @Query("UPDATE Letter m SET m.state = Status.BUSY, m.ticket = :ticket, m.until = :until WHERE m.number IN :ids")
    int take(List<Long> ids, String ticket, Instant until);
}
class NoLockInJpql {
    NoLockInJpqlRows rows;
    @ClaimStatement @Transactional
    public List<Claim> claim() {
        List<Long> ids = rows.due().stream().map(Letter::getNumber).toList();
        String ticket = UUID.randomUUID().toString();
        if (rows.take(ids, ticket, Instant.now().plusSeconds(60)) != ids.size()) throw new IllegalStateException();
        return ids.stream().map(id -> new Claim(id, ticket)).toList();
    }
}

// expect: UnfencedClaim
interface SharedLockRows extends JpaRepository<Letter, Long> {
    @Lock(LockModeType.PESSIMISTIC_READ) @Query("SELECT m FROM Letter m WHERE m.state = Status.NEW OR m.state = Status.BUSY AND m.until < CURRENT_TIMESTAMP") List<Letter> due();
    @Modifying @Query("UPDATE Letter m SET m.state = Status.BUSY, m.ticket = :ticket, m.until = :until WHERE m.number IN :ids")
    int take(List<Long> ids, String ticket, Instant until);
}
class SharedLock {
    SharedLockRows rows;
    @ClaimStatement @Transactional
    public List<Claim> claim() {
        List<Long> ids = rows.due().stream().map(Letter::getNumber).toList();
        String ticket = UUID.randomUUID().toString();
        if (rows.take(ids, ticket, Instant.now().plusSeconds(60)) != ids.size()) throw new IllegalStateException();
        return ids.stream().map(id -> new Claim(id, ticket)).toList();
    }
}

// expect: UnfencedClaim
interface LateLockRows extends JpaRepository<Letter, Long> {
    @Lock(LockModeType.PESSIMISTIC_WRITE) @Query("SELECT DISTINCT m FROM Letter m WHERE m.state = Status.NEW OR m.state = Status.BUSY AND m.until < CURRENT_TIMESTAMP") List<Letter> due();
    @Modifying @Query("UPDATE Letter m SET m.state = Status.BUSY, m.ticket = :ticket, m.until = :until WHERE m.number IN :ids")
    int take(List<Long> ids, String ticket, Instant until);
}
class LateLock {
    LateLockRows rows;
    @ClaimStatement @Transactional
    public List<Claim> claim() {
        List<Long> ids = rows.due().stream().map(Letter::getNumber).toList();
        String ticket = UUID.randomUUID().toString();
        if (rows.take(ids, ticket, Instant.now().plusSeconds(60)) != ids.size()) throw new IllegalStateException();
        return ids.stream().map(id -> new Claim(id, ticket)).toList();
    }
}

// expect: UnfencedClaim
interface NoTransactionRows extends JpaRepository<Letter, Long> {
    @Query(nativeQuery = true, value = "SELECT id FROM mail WHERE status = 'NEW' OR status = 'BUSY' AND lease_expires_at < now() LIMIT 50 FOR UPDATE SKIP LOCKED") List<Long> due();
    @Modifying @Query(nativeQuery = true, value = "UPDATE mail SET status = 'BUSY', ticket = :ticket, lease_expires_at = now() + interval '1 minute' WHERE id IN (:ids)")
    int take(Collection<Long> ids, String ticket);
}
class NoTransaction {
    NoTransactionRows rows;
    @ClaimStatement 
    public List<Claim> claim() {
        List<Long> ids = rows.due();
        String ticket = UUID.randomUUID().toString();
        if (rows.take(ids, ticket) != ids.size()) throw new IllegalStateException();
        return ids.stream().map(id -> new Claim(id, ticket)).toList();
    }
}

// expect: UnfencedClaim
interface OtherTransactionRows extends JpaRepository<Letter, Long> {
    @Transactional(propagation = Propagation.REQUIRES_NEW) @Query(nativeQuery = true, value = "SELECT id FROM mail WHERE status = 'NEW' OR status = 'BUSY' AND lease_expires_at < now() LIMIT 50 FOR UPDATE SKIP LOCKED") List<Long> due();
    @Modifying @Query(nativeQuery = true, value = "UPDATE mail SET status = 'BUSY', ticket = :ticket, lease_expires_at = now() + interval '1 minute' WHERE id IN (:ids)")
    int take(Collection<Long> ids, String ticket);
}
class OtherTransaction {
    OtherTransactionRows rows;
    @ClaimStatement @Transactional
    public List<Claim> claim() {
        List<Long> ids = rows.due();
        String ticket = UUID.randomUUID().toString();
        if (rows.take(ids, ticket) != ids.size()) throw new IllegalStateException();
        return ids.stream().map(id -> new Claim(id, ticket)).toList();
    }
}

// expect: UnfencedClaim
interface NotFreeRows extends JpaRepository<Letter, Long> {
    @Query(nativeQuery = true, value = "SELECT id FROM mail WHERE status <> 'SENT' LIMIT 50 FOR UPDATE SKIP LOCKED") List<Long> due();
    @Modifying @Query(nativeQuery = true, value = "UPDATE mail SET status = 'BUSY', ticket = :ticket, lease_expires_at = now() + interval '1 minute' WHERE id IN (:ids)")
    int take(Collection<Long> ids, String ticket);
}
class NotFree {
    NotFreeRows rows;
    @ClaimStatement @Transactional
    public List<Claim> claim() {
        List<Long> ids = rows.due();
        String ticket = UUID.randomUUID().toString();
        if (rows.take(ids, ticket) != ids.size()) throw new IllegalStateException();
        return ids.stream().map(id -> new Claim(id, ticket)).toList();
    }
}

// expect: UnfencedClaim
interface NotFreeInJpqlRows extends JpaRepository<Letter, Long> {
    @Query(nativeQuery = true, value = "SELECT id FROM mail WHERE status <> 'SENT' LIMIT 50 FOR UPDATE SKIP LOCKED") List<Long> due();
    @Modifying @Query("UPDATE Letter m SET m.state = Status.BUSY, m.ticket = :ticket, m.until = :until WHERE m.number IN :ids")
    int take(List<Long> ids, String ticket, Instant until);
}
class NotFreeInJpql {
    NotFreeInJpqlRows rows;
    @ClaimStatement @Transactional
    public List<Claim> claim() {
        List<Long> ids = rows.due();
        String ticket = UUID.randomUUID().toString();
        if (rows.take(ids, ticket, Instant.now().plusSeconds(60)) != ids.size()) throw new IllegalStateException();
        return ids.stream().map(id -> new Claim(id, ticket)).toList();
    }
}

// expect: UnfencedClaim
interface DerivedNotFreeRows extends JpaRepository<Letter, Long> {
    @Lock(LockModeType.PESSIMISTIC_WRITE) List<Letter> findTop50ByState(Status state);
    @Modifying @Query("UPDATE Letter m SET m.state = Status.BUSY, m.ticket = :ticket, m.until = :until WHERE m.number IN :ids")
    int take(List<Long> ids, String ticket, Instant until);
}
class DerivedNotFree {
    DerivedNotFreeRows rows;
    @ClaimStatement @Transactional
    public List<Claim> claim() {
        List<Long> ids = rows.findTop50ByState(Status.BUSY).stream().map(Letter::getNumber).toList();
        String ticket = UUID.randomUUID().toString();
        if (rows.take(ids, ticket, Instant.now().plusSeconds(60)) != ids.size()) throw new IllegalStateException();
        return ids.stream().map(id -> new Claim(id, ticket)).toList();
    }
}

// expect: UnfencedClaim
interface ColumnNamedLikeAttributeRows extends JpaRepository<Letter, Long> {
    @Query(nativeQuery = true, value = "SELECT id FROM mail WHERE state = 'NEW' LIMIT 50 FOR UPDATE SKIP LOCKED") List<Long> due();
    @Modifying @Query("UPDATE Letter m SET m.state = Status.BUSY, m.ticket = :ticket, m.until = :until WHERE m.number IN :ids")
    int take(List<Long> ids, String ticket, Instant until);
}
class ColumnNamedLikeAttribute {
    ColumnNamedLikeAttributeRows rows;
    @ClaimStatement @Transactional
    public List<Claim> claim() {
        List<Long> ids = rows.due();
        String ticket = UUID.randomUUID().toString();
        if (rows.take(ids, ticket, Instant.now().plusSeconds(60)) != ids.size()) throw new IllegalStateException();
        return ids.stream().map(id -> new Claim(id, ticket)).toList();
    }
}

// expect: UnfencedClaim
interface OtherColumnRows extends JpaRepository<Letter, Long> {
    @Query(nativeQuery = true, value = "SELECT reply_to FROM mail WHERE status = 'NEW' OR status = 'BUSY' AND lease_expires_at < now() LIMIT 50 FOR UPDATE SKIP LOCKED") List<Long> due();
    @Modifying @Query(nativeQuery = true, value = "UPDATE mail SET status = 'BUSY', ticket = :ticket, lease_expires_at = now() + interval '1 minute' WHERE id IN (:ids)")
    int take(Collection<Long> ids, String ticket);
}
class OtherColumn {
    OtherColumnRows rows;
    @ClaimStatement @Transactional
    public List<Claim> claim() {
        List<Long> ids = rows.due();
        String ticket = UUID.randomUUID().toString();
        if (rows.take(ids, ticket) != ids.size()) throw new IllegalStateException();
        return ids.stream().map(id -> new Claim(id, ticket)).toList();
    }
}

// expect: UnfencedClaim
interface OtherFieldRows extends JpaRepository<Letter, Long> {
    @Query(nativeQuery = true, value = "SELECT * FROM mail WHERE status = 'NEW' OR status = 'BUSY' AND lease_expires_at < now() LIMIT 50 FOR UPDATE SKIP LOCKED") List<Letter> due();
    @Modifying @Query(nativeQuery = true, value = "UPDATE mail SET status = 'BUSY', ticket = :ticket, lease_expires_at = now() + interval '1 minute' WHERE id IN (:ids)")
    int take(Collection<Long> ids, String ticket);
}
class OtherField {
    OtherFieldRows rows;
    @ClaimStatement @Transactional
    public List<Claim> claim() {
        List<Long> ids = rows.due().stream().map(Letter::getReplyTo).toList();
        String ticket = UUID.randomUUID().toString();
        if (rows.take(ids, ticket) != ids.size()) throw new IllegalStateException();
        return ids.stream().map(id -> new Claim(id, ticket)).toList();
    }
}

// expect: UnfencedClaim
interface MisleadingGetterRows extends JpaRepository<Letter, Long> {
    @Query(nativeQuery = true, value = "SELECT * FROM mail WHERE status = 'NEW' OR status = 'BUSY' AND lease_expires_at < now() LIMIT 50 FOR UPDATE SKIP LOCKED") List<Letter> due();
    @Modifying @Query(nativeQuery = true, value = "UPDATE mail SET status = 'BUSY', ticket = :ticket, lease_expires_at = now() + interval '1 minute' WHERE id IN (:ids)")
    int take(Collection<Long> ids, String ticket);
}
class MisleadingGetter {
    MisleadingGetterRows rows;
    @ClaimStatement @Transactional
    public List<Claim> claim() {
        List<Long> ids = rows.due().stream().map(Letter::isNumber).toList();
        String ticket = UUID.randomUUID().toString();
        if (rows.take(ids, ticket) != ids.size()) throw new IllegalStateException();
        return ids.stream().map(id -> new Claim(id, ticket)).toList();
    }
}

// expect: UnfencedClaim
interface OtherFunctionRows extends JpaRepository<Letter, Long> {
    @Query(nativeQuery = true, value = "SELECT * FROM mail WHERE status = 'NEW' OR status = 'BUSY' AND lease_expires_at < now() LIMIT 50 FOR UPDATE SKIP LOCKED") List<Letter> due();
    @Modifying @Query(nativeQuery = true, value = "UPDATE mail SET status = 'BUSY', ticket = :ticket, lease_expires_at = now() + interval '1 minute' WHERE id IN (:ids)")
    int take(Collection<Long> ids, String ticket);
}
class OtherFunction {
    OtherFunctionRows rows;
    @ClaimStatement @Transactional
    public List<Claim> claim() {
        List<Long> ids = rows.due().stream().map(Keys::getNumber).toList();
        String ticket = UUID.randomUUID().toString();
        if (rows.take(ids, ticket) != ids.size()) throw new IllegalStateException();
        return ids.stream().map(id -> new Claim(id, ticket)).toList();
    }
}

// expect: UnfencedClaim
interface ShiftedKeysRows extends JpaRepository<Letter, Long> {
    @Query(nativeQuery = true, value = "SELECT id FROM mail WHERE status = 'NEW' OR status = 'BUSY' AND lease_expires_at < now() LIMIT 50 FOR UPDATE SKIP LOCKED") List<Long> due();
    @Modifying @Query(nativeQuery = true, value = "UPDATE mail SET status = 'BUSY', ticket = :ticket, lease_expires_at = now() + interval '1 minute' WHERE id IN (:ids)")
    int take(Collection<Long> ids, String ticket);
}
class ShiftedKeys {
    ShiftedKeysRows rows;
    @ClaimStatement @Transactional
    public List<Claim> claim() {
        List<Long> ids = rows.due().stream().map(id -> id + 1).toList();
        String ticket = UUID.randomUUID().toString();
        if (rows.take(ids, ticket) != ids.size()) throw new IllegalStateException();
        return ids.stream().map(id -> new Claim(id, ticket)).toList();
    }
}

// expect: UnfencedClaim
interface AddedKeyRows extends JpaRepository<Letter, Long> {
    @Query(nativeQuery = true, value = "SELECT id FROM mail WHERE status = 'NEW' OR status = 'BUSY' AND lease_expires_at < now() LIMIT 50 FOR UPDATE SKIP LOCKED") List<Long> due();
    @Modifying @Query(nativeQuery = true, value = "UPDATE mail SET status = 'BUSY', ticket = :ticket, lease_expires_at = now() + interval '1 minute' WHERE id IN (:ids)")
    int take(Collection<Long> ids, String ticket);
}
class AddedKey {
    AddedKeyRows rows;
    @ClaimStatement @Transactional
    public List<Claim> claim() {
        List<Long> ids = rows.due(); ids.add(7L);
        String ticket = UUID.randomUUID().toString();
        if (rows.take(ids, ticket) != ids.size()) throw new IllegalStateException();
        return ids.stream().map(id -> new Claim(id, ticket)).toList();
    }
}

// expect: UnfencedClaim
interface AddedByHelperRows extends JpaRepository<Letter, Long> {
    @Query(nativeQuery = true, value = "SELECT id FROM mail WHERE status = 'NEW' OR status = 'BUSY' AND lease_expires_at < now() LIMIT 50 FOR UPDATE SKIP LOCKED") List<Long> due();
    @Modifying @Query(nativeQuery = true, value = "UPDATE mail SET status = 'BUSY', ticket = :ticket, lease_expires_at = now() + interval '1 minute' WHERE id IN (:ids)")
    int take(Collection<Long> ids, String ticket);
}
class AddedByHelper {
    AddedByHelperRows rows;
    @ClaimStatement @Transactional
    public List<Claim> claim() {
        List<Long> ids = rows.due(); Keys.extend(ids);
        String ticket = UUID.randomUUID().toString();
        if (rows.take(ids, ticket) != ids.size()) throw new IllegalStateException();
        return ids.stream().map(id -> new Claim(id, ticket)).toList();
    }
}

// expect: UnfencedClaim
interface AddedByLibraryRows extends JpaRepository<Letter, Long> {
    @Query(nativeQuery = true, value = "SELECT id FROM mail WHERE status = 'NEW' OR status = 'BUSY' AND lease_expires_at < now() LIMIT 50 FOR UPDATE SKIP LOCKED") List<Long> due();
    @Modifying @Query(nativeQuery = true, value = "UPDATE mail SET status = 'BUSY', ticket = :ticket, lease_expires_at = now() + interval '1 minute' WHERE id IN (:ids)")
    int take(Collection<Long> ids, String ticket);
}
class AddedByLibrary {
    AddedByLibraryRows rows;
    @ClaimStatement @Transactional
    public List<Claim> claim() {
        List<Long> ids = rows.due(); Collections.addAll(ids, 7L);
        String ticket = UUID.randomUUID().toString();
        if (rows.take(ids, ticket) != ids.size()) throw new IllegalStateException();
        return ids.stream().map(id -> new Claim(id, ticket)).toList();
    }
}

// expect: UnfencedClaim
interface AddedThroughCopyRows extends JpaRepository<Letter, Long> {
    @Query(nativeQuery = true, value = "SELECT id FROM mail WHERE status = 'NEW' OR status = 'BUSY' AND lease_expires_at < now() LIMIT 50 FOR UPDATE SKIP LOCKED") List<Long> due();
    @Modifying @Query(nativeQuery = true, value = "UPDATE mail SET status = 'BUSY', ticket = :ticket, lease_expires_at = now() + interval '1 minute' WHERE id IN (:ids)")
    int take(Collection<Long> ids, String ticket);
}
class AddedThroughCopy {
    AddedThroughCopyRows rows;
    @ClaimStatement @Transactional
    public List<Claim> claim() {
        List<Long> ids = rows.due(); List<Long> same = ids; same.add(7L);
        String ticket = UUID.randomUUID().toString();
        if (rows.take(ids, ticket) != ids.size()) throw new IllegalStateException();
        return ids.stream().map(id -> new Claim(id, ticket)).toList();
    }
}

// expect: UnfencedClaim
interface AddedByReferenceRows extends JpaRepository<Letter, Long> {
    @Query(nativeQuery = true, value = "SELECT id FROM mail WHERE status = 'NEW' OR status = 'BUSY' AND lease_expires_at < now() LIMIT 50 FOR UPDATE SKIP LOCKED") List<Long> due();
    @Modifying @Query(nativeQuery = true, value = "UPDATE mail SET status = 'BUSY', ticket = :ticket, lease_expires_at = now() + interval '1 minute' WHERE id IN (:ids)")
    int take(Collection<Long> ids, String ticket);
}
class AddedByReference {
    AddedByReferenceRows rows;
    @ClaimStatement @Transactional
    public List<Claim> claim() {
        List<Long> ids = rows.due(); List.of(7L).forEach(ids::add);
        String ticket = UUID.randomUUID().toString();
        if (rows.take(ids, ticket) != ids.size()) throw new IllegalStateException();
        return ids.stream().map(id -> new Claim(id, ticket)).toList();
    }
}

// expect: UnfencedClaim
interface PartOfTheListRows extends JpaRepository<Letter, Long> {
    @Query(nativeQuery = true, value = "SELECT id FROM mail WHERE status = 'NEW' OR status = 'BUSY' AND lease_expires_at < now() LIMIT 50 FOR UPDATE SKIP LOCKED") List<Long> due();
    @Modifying @Query(nativeQuery = true, value = "UPDATE mail SET status = 'BUSY', ticket = :ticket, lease_expires_at = now() + interval '1 minute' WHERE id = :#{#ids.size()}")
    int take(List<Long> ids, String ticket);
}
class PartOfTheList {
    PartOfTheListRows rows;
    @ClaimStatement @Transactional
    public List<Claim> claim() {
        List<Long> ids = rows.due();
        String ticket = UUID.randomUUID().toString();
        if (rows.take(ids, ticket) != ids.size()) throw new IllegalStateException();
        return ids.stream().map(id -> new Claim(id, ticket)).toList();
    }
}

// expect: UnfencedClaim
interface SecondCallerRows extends JpaRepository<Letter, Long> {
    @Query(nativeQuery = true, value = "SELECT id FROM mail WHERE status = 'NEW' OR status = 'BUSY' AND lease_expires_at < now() LIMIT 50 FOR UPDATE SKIP LOCKED") List<Long> due();
    @Modifying @Query(nativeQuery = true, value = "UPDATE mail SET status = 'BUSY', ticket = :ticket, lease_expires_at = now() + interval '1 minute' WHERE id IN (:ids)")
    int take(Collection<Long> ids, String ticket);
}
class SecondCaller {
    SecondCallerRows rows;
    @ClaimStatement @Transactional
    public List<Claim> claim() {
        List<Long> ids = rows.due();
        String ticket = UUID.randomUUID().toString();
        if (rows.take(ids, ticket) != ids.size()) throw new IllegalStateException();
        return ids.stream().map(id -> new Claim(id, ticket)).toList();
    }
    @Transactional
    public void force(List<Long> ids) { rows.take(ids, UUID.randomUUID().toString()); }
}

// expect: UnfencedClaim
interface SameTicketRows extends JpaRepository<Letter, Long> {
    @Query(nativeQuery = true, value = "SELECT id FROM mail WHERE status = 'NEW' OR status = 'BUSY' AND lease_expires_at < now() LIMIT 50 FOR UPDATE SKIP LOCKED") List<Long> due();
    @Modifying @Query(nativeQuery = true, value = "UPDATE mail SET status = 'BUSY', ticket = :ticket, lease_expires_at = now() + interval '1 minute' WHERE id IN (:ids)")
    int take(Collection<Long> ids, String ticket);
}
class SameTicket {
    SameTicketRows rows;
    @ClaimStatement @Transactional
    public List<Claim> claim() {
        List<Long> ids = rows.due();
        String ticket = "worker";
        if (rows.take(ids, ticket) != ids.size()) throw new IllegalStateException();
        return ids.stream().map(id -> new Claim(id, ticket)).toList();
    }
}

// expect: UnfencedClaim
interface EveryRoundRows extends JpaRepository<Letter, Long> {
    @Query(nativeQuery = true, value = "SELECT id FROM mail WHERE status = 'NEW' OR status = 'BUSY' AND lease_expires_at < now() LIMIT 50 FOR UPDATE SKIP LOCKED") List<Long> due();
    @Modifying @Query(nativeQuery = true, value = "UPDATE mail SET status = 'BUSY', ticket = :ticket, lease_expires_at = now() + interval '1 minute' WHERE id = :id")
    int take(Long id, String ticket);
}
class EveryRound {
    EveryRoundRows rows;
    @ClaimStatement @Transactional
    public List<Claim> claim(String ticket) {
        List<Long> ids = rows.due();
        for (Long id : ids) rows.take(id, ticket);
        return ids.stream().map(id -> new Claim(id, ticket)).toList();
    }
}
class EveryRoundPoller {
    EveryRound claims;
    void poll() {
        String ticket = UUID.randomUUID().toString();
        while (true) claims.claim(ticket);
    }
}
