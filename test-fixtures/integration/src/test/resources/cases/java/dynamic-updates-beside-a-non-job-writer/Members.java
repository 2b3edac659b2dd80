import dev.fencing.annotations.*;
import jakarta.persistence.*;
import java.util.*;
import org.hibernate.annotations.DynamicUpdate;
import org.springframework.beans.BeanUtils;
import org.springframework.data.jpa.repository.JpaRepository;
import org.springframework.data.jpa.repository.Modifying;
import org.springframework.data.jpa.repository.Query;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.transaction.annotation.Transactional;

@MappedSuperclass
class Member {
    @Id Long id;
    @Column(name = "grade") int tier;
    String note;
    void setTier(int tier) { this.tier = tier; }
    void setNote(String note) { this.note = note; }
    void demote(String why) { note = why; tier = 0; }
}

// expect: none
@Entity @DynamicUpdate @FencedTable(value = "apart", fence = Fence.TRANSACTION)
class Apart extends Member {}
interface ApartRows extends JpaRepository<Apart, Long> {}
class ApartService {
    ApartRows rows;
    JdbcTemplate jdbc;
    @NonJobWriter(tables = "apart", reason = "staff") @Transactional
    public void edit(long id, String text, Apart form) { rows.findById(id).orElseThrow().setNote(text); }
    @FencedJob(value = "a", transactions = FencedJob.Transactions.ONE) @Transactional
    public void regrade() { for (Apart each : rows.findAll()) each.setTier(2); }
}

// expect: none
@Entity @DynamicUpdate @FencedTable(value = "saved", fence = Fence.TRANSACTION)
class Saved extends Member {}
interface SavedRows extends JpaRepository<Saved, Long> {}
class SavedService {
    SavedRows rows;
    JdbcTemplate jdbc;
    @NonJobWriter(tables = "saved", reason = "staff") @Transactional
    public void edit(long id, String text, Saved form) { Saved row = rows.findById(id).orElseThrow(); row.note = text; rows.save(row); }
    @FencedJob(value = "a", transactions = FencedJob.Transactions.ONE) @Transactional
    public void regrade() { rows.findAll().forEach(each -> { each.tier++; rows.save(each); }); }
}

// expect: none
@Entity @DynamicUpdate @FencedTable(value = "helped", fence = Fence.TRANSACTION)
class Helped extends Member {}
interface HelpedRows extends JpaRepository<Helped, Long> {}
class HelpedService {
    HelpedRows rows;
    JdbcTemplate jdbc;
    @NonJobWriter(tables = "helped", reason = "staff") @Transactional
    public void edit(long id, String text, Helped form) { annotate(rows.findById(id).orElseThrow(), text); }
    private void annotate(Helped row, String text) { row.setNote(text); }
    @FencedJob(value = "a", transactions = FencedJob.Transactions.ONE) @Transactional
    public void regrade() { for (Helped each : rows.findAll()) each.setTier(2); }
}

// expect: none
@Entity @DynamicUpdate @FencedTable(value = "sql", fence = Fence.TRANSACTION)
class Sql extends Member {}
interface SqlRows extends JpaRepository<Sql, Long> {}
class SqlService {
    SqlRows rows;
    JdbcTemplate jdbc;
    @NonJobWriter(tables = "sql", reason = "staff") @Transactional
    public void edit(long id, String text, Sql form) { jdbc.update("UPDATE sql SET note = ? WHERE id = ?", text, id); }
    @FencedJob(value = "a", transactions = FencedJob.Transactions.ONE) @Transactional
    public void regrade() { for (Sql each : rows.findAll()) each.setTier(2); }
}

// expect: none
@Entity @DynamicUpdate @FencedTable(value = "jpql", fence = Fence.TRANSACTION)
class Jpql extends Member {}
interface JpqlRows extends JpaRepository<Jpql, Long> { @Modifying @Query("UPDATE Jpql m SET m.note = :text WHERE m.id = :id") int annotate(long id, String text); }
class JpqlService {
    JpqlRows rows;
    JdbcTemplate jdbc;
    @NonJobWriter(tables = "jpql", reason = "staff") @Transactional
    public void edit(long id, String text, Jpql form) { rows.annotate(id, text); }
    @FencedJob(value = "a", transactions = FencedJob.Transactions.ONE) @Transactional
    public void regrade() { for (Jpql each : rows.findAll()) each.setTier(2); }
}

// expect: UnlockedRead
@Entity @FencedTable(value = "plain", fence = Fence.TRANSACTION)
class Plain extends Member {}
interface PlainRows extends JpaRepository<Plain, Long> {}
class PlainService {
    PlainRows rows;
    JdbcTemplate jdbc;
    @NonJobWriter(tables = "plain", reason = "staff") @Transactional
    public void edit(long id, String text, Plain form) { rows.findById(id).orElseThrow().setNote(text); }
    @FencedJob(value = "a", transactions = FencedJob.Transactions.ONE) @Transactional
    public void regrade() { for (Plain each : rows.findAll()) each.setTier(2); }
}

// expect: UnlockedRead
@Entity @DynamicUpdate @FencedTable(value = "same", fence = Fence.TRANSACTION)
class Same extends Member {}
interface SameRows extends JpaRepository<Same, Long> {}
class SameService {
    SameRows rows;
    JdbcTemplate jdbc;
    @NonJobWriter(tables = "same", reason = "staff") @Transactional
    public void edit(long id, String text, Same form) { rows.findById(id).orElseThrow().setTier(1); }
    @FencedJob(value = "a", transactions = FencedJob.Transactions.ONE) @Transactional
    public void regrade() { for (Same each : rows.findAll()) each.setTier(2); }
}

// expect: UnlockedRead
@Entity @DynamicUpdate @FencedTable(value = "both", fence = Fence.TRANSACTION)
class Both extends Member {}
interface BothRows extends JpaRepository<Both, Long> {}
class BothService {
    BothRows rows;
    JdbcTemplate jdbc;
    @NonJobWriter(tables = "both", reason = "staff") @Transactional
    public void edit(long id, String text, Both form) { rows.findById(id).orElseThrow().demote(text); }
    @FencedJob(value = "a", transactions = FencedJob.Transactions.ONE) @Transactional
    public void regrade() { for (Both each : rows.findAll()) each.setTier(2); }
}

// expect: UnlockedRead
@Entity @DynamicUpdate @FencedTable(value = "laterchange", fence = Fence.TRANSACTION)
class LaterChange extends Member {}
interface LaterChangeRows extends JpaRepository<LaterChange, Long> {}
class LaterChangeService {
    LaterChangeRows rows;
    JdbcTemplate jdbc;
    @NonJobWriter(tables = "laterchange", reason = "staff") @Transactional
    public void edit(long id, String text, LaterChange form) { rows.findById(id).orElseThrow().setNote(text); }
    @FencedJob(value = "a", transactions = FencedJob.Transactions.ONE) @Transactional
    public void regrade() { for (LaterChange each : rows.findAll()) { each.setTier(2); each.setNote(""); } }
}

// expect: UnlockedRead
@Entity @DynamicUpdate @FencedTable(value = "secondwriter", fence = Fence.TRANSACTION)
class SecondWriter extends Member {}
interface SecondWriterRows extends JpaRepository<SecondWriter, Long> {}
class SecondWriterService {
    SecondWriterRows rows;
    JdbcTemplate jdbc;
    @NonJobWriter(tables = "secondwriter", reason = "staff") @Transactional
    public void edit(long id, String text, SecondWriter form) { rows.findById(id).orElseThrow().setNote(text); }
    @NonJobWriter(tables = "secondwriter", reason = "staff") @Transactional
    public void promote(long id) { rows.findById(id).orElseThrow().tier++; }
    @FencedJob(value = "a", transactions = FencedJob.Transactions.ONE) @Transactional
    public void regrade() { for (SecondWriter each : rows.findAll()) each.setTier(2); }
}

// expect: UnlockedRead
@Entity @DynamicUpdate @FencedTable(value = "sameinsql", fence = Fence.TRANSACTION)
class SameInSql extends Member {}
interface SameInSqlRows extends JpaRepository<SameInSql, Long> {}
class SameInSqlService {
    SameInSqlRows rows;
    JdbcTemplate jdbc;
    @NonJobWriter(tables = "sameinsql", reason = "staff") @Transactional
    public void edit(long id, String text, SameInSql form) { jdbc.update("UPDATE sameinsql SET grade = 1 WHERE id = ?", id); }
    @FencedJob(value = "a", transactions = FencedJob.Transactions.ONE) @Transactional
    public void regrade() { for (SameInSql each : rows.findAll()) each.setTier(2); }
}

// expect: UnlockedRead
@Entity @DynamicUpdate @FencedTable(value = "sameinjpql", fence = Fence.TRANSACTION)
class SameInJpql extends Member {}
interface SameInJpqlRows extends JpaRepository<SameInJpql, Long> { @Modifying @Query("UPDATE SameInJpql m SET m.tier = 1 WHERE m.id = :id") int promote(long id); }
class SameInJpqlService {
    SameInJpqlRows rows;
    JdbcTemplate jdbc;
    @NonJobWriter(tables = "sameinjpql", reason = "staff") @Transactional
    public void edit(long id, String text, SameInJpql form) { rows.promote(id); }
    @FencedJob(value = "a", transactions = FencedJob.Transactions.ONE) @Transactional
    public void regrade() { for (SameInJpql each : rows.findAll()) each.setTier(2); }
}

// expect: UnlockedRead
@Entity @DynamicUpdate @FencedTable(value = "copied", fence = Fence.TRANSACTION)
class Copied extends Member {}
interface CopiedRows extends JpaRepository<Copied, Long> {}
class CopiedService {
    CopiedRows rows;
    JdbcTemplate jdbc;
    @NonJobWriter(tables = "copied", reason = "staff") @Transactional
    public void edit(long id, String text, Copied form) { BeanUtils.copyProperties(form, rows.findById(id).orElseThrow()); }
    @FencedJob(value = "a", transactions = FencedJob.Transactions.ONE) @Transactional
    public void regrade() { for (Copied each : rows.findAll()) each.setTier(2); }
}

// expect: UnlockedRead
@Entity @DynamicUpdate @FencedTable(value = "merged", fence = Fence.TRANSACTION)
class Merged extends Member {}
interface MergedRows extends JpaRepository<Merged, Long> {}
class MergedService {
    MergedRows rows;
    JdbcTemplate jdbc;
    @NonJobWriter(tables = "merged", reason = "staff") @Transactional
    public void edit(long id, String text, Merged form) { rows.save(form); }
    @FencedJob(value = "a", transactions = FencedJob.Transactions.ONE) @Transactional
    public void regrade() { for (Merged each : rows.findAll()) each.setTier(2); }
}

// expect: UnlockedRead
@Entity @DynamicUpdate @FencedTable(value = "detachedinrequest", fence = Fence.TRANSACTION)
class DetachedInRequest extends Member {}
interface DetachedInRequestRows extends JpaRepository<DetachedInRequest, Long> {}
class DetachedInRequestService {
    DetachedInRequestRows rows;
    JdbcTemplate jdbc;
    @NonJobWriter(tables = "detachedinrequest", reason = "staff")
    public void edit(long id, String text, DetachedInRequest form) { DetachedInRequest row = rows.findById(id).orElseThrow(); row.note = text; rows.save(row); }
    @FencedJob(value = "a", transactions = FencedJob.Transactions.ONE) @Transactional
    public void regrade() { for (DetachedInRequest each : rows.findAll()) each.setTier(2); }
}

// expect: UnlockedRead
@Entity @DynamicUpdate @FencedTable(value = "detachedinjob", fence = Fence.TRANSACTION)
class DetachedInJob extends Member {}
interface DetachedInJobRows extends JpaRepository<DetachedInJob, Long> {}
class DetachedInJobService {
    DetachedInJobRows rows;
    JdbcTemplate jdbc;
    @NonJobWriter(tables = "detachedinjob", reason = "staff") @Transactional
    public void edit(long id, String text, DetachedInJob form) { rows.findById(id).orElseThrow().setNote(text); }
    @FencedJob(value = "a", transactions = FencedJob.Transactions.EACH)
    public void regrade() { for (DetachedInJob each : rows.findAll()) { each.setTier(2); rows.save(each); } }
}

// expect: UnlockedRead
@Entity @DynamicUpdate @FencedTable(value = "derived", fence = Fence.TRANSACTION)
class Derived extends Member { String label; @PreUpdate void label() { label = note + tier; } }
interface DerivedRows extends JpaRepository<Derived, Long> {}
class DerivedService {
    DerivedRows rows;
    JdbcTemplate jdbc;
    @NonJobWriter(tables = "derived", reason = "staff") @Transactional
    public void edit(long id, String text, Derived form) { rows.findById(id).orElseThrow().setNote(text); }
    @FencedJob(value = "a", transactions = FencedJob.Transactions.ONE) @Transactional
    public void regrade() { for (Derived each : rows.findAll()) each.setTier(2); }
}

// expect: UnlockedRead
@Entity @DynamicUpdate @FencedTable(value = "cleared", fence = Fence.TRANSACTION)
class Cleared extends Member {}
interface ClearedRows extends JpaRepository<Cleared, Long> {}
class ClearedService {
    ClearedRows rows;
    JdbcTemplate jdbc;
    @NonJobWriter(tables = "cleared", reason = "staff") @Transactional
    public void edit(long id, String text, Cleared form) { rows.findById(id).orElseThrow().setNote(text); }
    EntityManager entities;
    @FencedJob(value = "a", transactions = FencedJob.Transactions.ONE) @Transactional
    public void regrade() { Cleared row = rows.findById(1L).orElseThrow(); entities.detach(row); row.setTier(2); rows.save(row); }
}

// expect: UnlockedRead, UnverifiableSql
@Entity @DynamicUpdate @FencedTable(value = "unknownsql", fence = Fence.TRANSACTION)
class UnknownSql extends Member {}
interface UnknownSqlRows extends JpaRepository<UnknownSql, Long> {}
class UnknownSqlService {
    UnknownSqlRows rows;
    JdbcTemplate jdbc;
    @NonJobWriter(tables = "unknownsql", reason = "staff") @Transactional
    public void edit(long id, String text, UnknownSql form) { jdbc.update("UPDATE unknownsql SET note = ? WHERE id = ?", text, id); jdbc.update(text); }
    @FencedJob(value = "a", transactions = FencedJob.Transactions.ONE) @Transactional
    public void regrade() { for (UnknownSql each : rows.findAll()) each.setTier(2); }
}
