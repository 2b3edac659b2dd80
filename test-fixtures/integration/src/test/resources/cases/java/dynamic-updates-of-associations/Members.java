import dev.fencing.annotations.*;
import jakarta.persistence.*;
import org.hibernate.annotations.DynamicUpdate;
import org.springframework.data.jpa.repository.JpaRepository;
import org.springframework.data.jpa.repository.Modifying;
import org.springframework.data.jpa.repository.Query;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.transaction.annotation.Transactional;

@Entity
class Tier { @Id Long id; }

@MappedSuperclass
class Row {
    @Id Long id;
    String note;
    int visits;
}

// expect: UnlockedRead
@Entity @DynamicUpdate @FencedTable(value = "default_name", fence = Fence.TRANSACTION)
class DefaultName extends Row { @ManyToOne Tier tier; }
interface DefaultNameRows extends JpaRepository<DefaultName, Long> {}
class DefaultNameService {
    DefaultNameRows rows;
    JdbcTemplate jdbc;
    @NonJobWriter(tables = "default_name", reason = "staff") @Transactional
    public void edit(long id, Tier tier) { jdbc.update("UPDATE default_name SET tier_id = 1 WHERE id = ?", id); }
    @FencedJob(value = "a", transactions = FencedJob.Transactions.ONE) @Transactional
    public void regrade() { for (DefaultName each : rows.findAll()) each.tier = null; }
}

// expect: UnlockedRead
@Entity @DynamicUpdate @FencedTable(value = "unmapped_column", fence = Fence.TRANSACTION)
class UnmappedColumn extends Row { @ManyToOne Tier tier; }
interface UnmappedColumnRows extends JpaRepository<UnmappedColumn, Long> {}
class UnmappedColumnService {
    UnmappedColumnRows rows;
    JdbcTemplate jdbc;
    @NonJobWriter(tables = "unmapped_column", reason = "staff") @Transactional
    public void edit(long id, Tier tier) { jdbc.update("UPDATE unmapped_column SET fk_grade = 1 WHERE id = ?", id); }
    @FencedJob(value = "a", transactions = FencedJob.Transactions.ONE) @Transactional
    public void regrade() { for (UnmappedColumn each : rows.findAll()) each.tier = null; }
}

// expect: none
@Entity @DynamicUpdate @FencedTable(value = "other_attribute", fence = Fence.TRANSACTION)
class OtherAttribute extends Row { @ManyToOne Tier tier; }
interface OtherAttributeRows extends JpaRepository<OtherAttribute, Long> {}
class OtherAttributeService {
    OtherAttributeRows rows;
    JdbcTemplate jdbc;
    @NonJobWriter(tables = "other_attribute", reason = "staff") @Transactional
    public void edit(long id, Tier tier) { jdbc.update("UPDATE other_attribute SET visits = 1 WHERE id = ?", id); }
    @FencedJob(value = "a", transactions = FencedJob.Transactions.ONE) @Transactional
    public void regrade() { for (OtherAttribute each : rows.findAll()) each.tier = null; }
}

// expect: none
@Entity @DynamicUpdate @FencedTable(value = "other_setter", fence = Fence.TRANSACTION)
class OtherSetter extends Row { @ManyToOne Tier tier; }
interface OtherSetterRows extends JpaRepository<OtherSetter, Long> {}
class OtherSetterService {
    OtherSetterRows rows;
    JdbcTemplate jdbc;
    @NonJobWriter(tables = "other_setter", reason = "staff") @Transactional
    public void edit(long id, Tier tier) { rows.findById(id).orElseThrow().note = ""; }
    @FencedJob(value = "a", transactions = FencedJob.Transactions.ONE) @Transactional
    public void regrade() { for (OtherSetter each : rows.findAll()) each.tier = null; }
}

// expect: UnlockedRead
@Entity @DynamicUpdate @FencedTable(value = "same_setter", fence = Fence.TRANSACTION)
class SameSetter extends Row { @ManyToOne Tier tier; }
interface SameSetterRows extends JpaRepository<SameSetter, Long> {}
class SameSetterService {
    SameSetterRows rows;
    JdbcTemplate jdbc;
    @NonJobWriter(tables = "same_setter", reason = "staff") @Transactional
    public void edit(long id, Tier tier) { rows.findById(id).orElseThrow().tier = tier; }
    @FencedJob(value = "a", transactions = FencedJob.Transactions.ONE) @Transactional
    public void regrade() { for (SameSetter each : rows.findAll()) each.tier = null; }
}

// expect: UnlockedRead
@Entity @DynamicUpdate @FencedTable(value = "named_join", fence = Fence.TRANSACTION)
class NamedJoin extends Row { @ManyToOne @JoinColumn(name = "level") Tier tier; }
interface NamedJoinRows extends JpaRepository<NamedJoin, Long> {}
class NamedJoinService {
    NamedJoinRows rows;
    JdbcTemplate jdbc;
    @NonJobWriter(tables = "named_join", reason = "staff") @Transactional
    public void edit(long id, Tier tier) { jdbc.update("UPDATE named_join SET level = 1 WHERE id = ?", id); }
    @FencedJob(value = "a", transactions = FencedJob.Transactions.ONE) @Transactional
    public void regrade() { for (NamedJoin each : rows.findAll()) each.tier = null; }
}

// expect: none
@Entity @DynamicUpdate @FencedTable(value = "beside_named_join", fence = Fence.TRANSACTION)
class BesideNamedJoin extends Row { @ManyToOne @JoinColumn(name = "level") Tier tier; }
interface BesideNamedJoinRows extends JpaRepository<BesideNamedJoin, Long> {}
class BesideNamedJoinService {
    BesideNamedJoinRows rows;
    JdbcTemplate jdbc;
    @NonJobWriter(tables = "beside_named_join", reason = "staff") @Transactional
    public void edit(long id, Tier tier) { jdbc.update("UPDATE beside_named_join SET last_login = 1 WHERE id = ?", id); }
    @FencedJob(value = "a", transactions = FencedJob.Transactions.ONE) @Transactional
    public void regrade() { for (BesideNamedJoin each : rows.findAll()) each.tier = null; }
}

// expect: UnlockedRead
@Entity @DynamicUpdate @FencedTable(value = "in_jpql", fence = Fence.TRANSACTION)
class InJpql extends Row { @ManyToOne @JoinColumn(name = "level") Tier tier; }
interface InJpqlRows extends JpaRepository<InJpql, Long> { @Modifying @Query("UPDATE InJpql m SET m.tier = :tier WHERE m.id = :id") int assign(long id, Tier tier); }
class InJpqlService {
    InJpqlRows rows;
    JdbcTemplate jdbc;
    @NonJobWriter(tables = "in_jpql", reason = "staff") @Transactional
    public void edit(long id, Tier tier) { rows.assign(id, tier); }
    @FencedJob(value = "a", transactions = FencedJob.Transactions.ONE) @Transactional
    public void regrade() { for (InJpql each : rows.findAll()) each.tier = null; }
}

// expect: UnlockedRead
@Entity @DynamicUpdate @FencedTable(value = "key_in_jpql", fence = Fence.TRANSACTION)
class KeyInJpql extends Row { @ManyToOne Tier tier; }
interface KeyInJpqlRows extends JpaRepository<KeyInJpql, Long> { @Modifying @Query("UPDATE KeyInJpql m SET m.tier.id = 1 WHERE m.id = :id") int assign(long id, Tier tier); }
class KeyInJpqlService {
    KeyInJpqlRows rows;
    JdbcTemplate jdbc;
    @NonJobWriter(tables = "key_in_jpql", reason = "staff") @Transactional
    public void edit(long id, Tier tier) { rows.assign(id, tier); }
    @FencedJob(value = "a", transactions = FencedJob.Transactions.ONE) @Transactional
    public void regrade() { for (KeyInJpql each : rows.findAll()) each.tier = null; }
}

// expect: UnlockedRead
@Entity @DynamicUpdate @FencedTable(value = "read_only_key", fence = Fence.TRANSACTION)
class ReadOnlyKey extends Row { @ManyToOne Tier tier; @Column(name = "tier_id", insertable = false, updatable = false) Long tierKey; }
interface ReadOnlyKeyRows extends JpaRepository<ReadOnlyKey, Long> {}
class ReadOnlyKeyService {
    ReadOnlyKeyRows rows;
    JdbcTemplate jdbc;
    @NonJobWriter(tables = "read_only_key", reason = "staff") @Transactional
    public void edit(long id, Tier tier) { jdbc.update("UPDATE read_only_key SET tier_id = 1 WHERE id = ?", id); }
    @FencedJob(value = "a", transactions = FencedJob.Transactions.ONE) @Transactional
    public void regrade() { for (ReadOnlyKey each : rows.findAll()) each.tier = null; }
}

// expect: UnlockedRead
@Entity @DynamicUpdate @FencedTable(value = "read_only_association", fence = Fence.TRANSACTION)
class ReadOnlyAssociation extends Row { @ManyToOne @JoinColumn(insertable = false, updatable = false) Tier tier; @Column(name = "tier_id") Long tierKey; }
interface ReadOnlyAssociationRows extends JpaRepository<ReadOnlyAssociation, Long> { @Modifying @Query("UPDATE ReadOnlyAssociation m SET m.tier = :tier WHERE m.id = :id") int assign(long id, Tier tier); }
class ReadOnlyAssociationService {
    ReadOnlyAssociationRows rows;
    JdbcTemplate jdbc;
    @NonJobWriter(tables = "read_only_association", reason = "staff") @Transactional
    public void edit(long id, Tier tier) { rows.assign(id, tier); }
    @FencedJob(value = "a", transactions = FencedJob.Transactions.ONE) @Transactional
    public void regrade() { for (ReadOnlyAssociation each : rows.findAll()) each.tierKey = 1L; }
}

// expect: none
@Entity @DynamicUpdate @FencedTable(value = "other_association", fence = Fence.TRANSACTION)
class OtherAssociation extends Row { @ManyToOne Tier tier; int points; }
interface OtherAssociationRows extends JpaRepository<OtherAssociation, Long> { @Modifying @Query("UPDATE OtherAssociation m SET m.tier = :tier WHERE m.id = :id") int assign(long id, Tier tier); }
class OtherAssociationService {
    OtherAssociationRows rows;
    JdbcTemplate jdbc;
    @NonJobWriter(tables = "other_association", reason = "staff") @Transactional
    public void edit(long id, Tier tier) { rows.assign(id, tier); }
    @FencedJob(value = "a", transactions = FencedJob.Transactions.ONE) @Transactional
    public void regrade() { for (OtherAssociation each : rows.findAll()) each.points++; }
}

// expect: UnlockedRead
@Entity @DynamicUpdate @FencedTable(value = "camel_case", fence = Fence.TRANSACTION)
class CamelCase extends Row { @Column(name = "lastSeen") int seen; }
interface CamelCaseRows extends JpaRepository<CamelCase, Long> {}
class CamelCaseService {
    CamelCaseRows rows;
    JdbcTemplate jdbc;
    @NonJobWriter(tables = "camel_case", reason = "staff") @Transactional
    public void edit(long id, Tier tier) { jdbc.update("UPDATE camel_case SET last_seen = 1 WHERE id = ?", id); }
    @FencedJob(value = "a", transactions = FencedJob.Transactions.ONE) @Transactional
    public void regrade() { for (CamelCase each : rows.findAll()) each.seen++; }
}

// expect: UnlockedRead
@Entity @DynamicUpdate @AttributeOverride(name = "visits", column = @Column(name = "hits")) @FencedTable(value = "overridden", fence = Fence.TRANSACTION)
class Overridden extends Row {  }
interface OverriddenRows extends JpaRepository<Overridden, Long> {}
class OverriddenService {
    OverriddenRows rows;
    JdbcTemplate jdbc;
    @NonJobWriter(tables = "overridden", reason = "staff") @Transactional
    public void edit(long id, Tier tier) { jdbc.update("UPDATE overridden SET hits = 1 WHERE id = ?", id); }
    @FencedJob(value = "a", transactions = FencedJob.Transactions.ONE) @Transactional
    public void regrade() { for (Overridden each : rows.findAll()) each.visits++; }
}

// expect: none
@Entity @DynamicUpdate @FencedTable(value = "two_associations", fence = Fence.TRANSACTION)
class TwoAssociations extends Row { @ManyToOne Tier tier; @ManyToOne Tier sponsor; }
interface TwoAssociationsRows extends JpaRepository<TwoAssociations, Long> {}
class TwoAssociationsService {
    TwoAssociationsRows rows;
    JdbcTemplate jdbc;
    @NonJobWriter(tables = "two_associations", reason = "staff") @Transactional
    public void edit(long id) { jdbc.update("UPDATE two_associations SET sponsor_id = 1 WHERE id = ?", id); }
    @FencedJob(value = "a", transactions = FencedJob.Transactions.ONE) @Transactional
    public void regrade() { for (TwoAssociations each : rows.findAll()) each.tier = null; }
}

// expect: none
@Entity @DynamicUpdate @FencedTable(value = "beside_read_only", fence = Fence.TRANSACTION)
class BesideReadOnly extends Row { @ManyToOne @JoinColumn(name = "tier_id", insertable = false, updatable = false) Tier tier; Long tierId; }
interface BesideReadOnlyRows extends JpaRepository<BesideReadOnly, Long> {}
class BesideReadOnlyService {
    BesideReadOnlyRows rows;
    JdbcTemplate jdbc;
    @NonJobWriter(tables = "beside_read_only", reason = "staff") @Transactional
    public void edit(long id) { jdbc.update("UPDATE beside_read_only SET tier_id = 1 WHERE id = ?", id); }
    @FencedJob(value = "a", transactions = FencedJob.Transactions.ONE) @Transactional
    public void regrade() { for (BesideReadOnly each : rows.findAll()) each.visits++; }
}
