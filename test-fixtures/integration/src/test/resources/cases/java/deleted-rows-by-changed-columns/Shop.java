import dev.fencing.annotations.*;
import dev.fencing.runtime.FencedRows;
import dev.fencing.runtime.FencedStatement;
import jakarta.persistence.*;
import java.util.*;
import org.apache.ibatis.annotations.Mapper;
import org.apache.ibatis.annotations.Param;
import org.apache.ibatis.annotations.Select;
import org.apache.ibatis.annotations.Update;
import org.hibernate.annotations.DynamicUpdate;
import org.springframework.data.jpa.repository.JpaRepository;
import org.springframework.data.jpa.repository.Modifying;
import org.springframework.data.jpa.repository.Query;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.jdbc.core.simple.JdbcClient;

@Entity
@DynamicUpdate
class Inventory {
    @Id String sku;
    String state;
    @Column(name = "life_cycle") String phase;
    @Column(insertable = false, updatable = false) long writerEpoch;
}

interface Items extends JpaRepository<Inventory, String> {
    @FencedWrite("inventory")
    @Modifying
    @Query("UPDATE Inventory i SET i.phase = :phase, i.writerEpoch = :epoch WHERE i.sku = :sku AND i.writerEpoch < :epoch")
    int advance(String sku, String phase, @FencingEpoch long epoch);

    boolean existsBySkuAndState(String sku, String state);
}

@Mapper
interface Shelves {
    @FencedWrite("inventory")
    @Update("UPDATE inventory SET shelf = #{to}, writer_epoch = #{epoch} WHERE sku = #{sku} AND shelf = #{from} AND writer_epoch < #{epoch}")
    int move(@Param("sku") String sku, @Param("from") String from, @Param("to") String to, @Param("epoch") @FencingEpoch long epoch);

    @Select("SELECT COUNT(*) FROM inventory WHERE sku = #{sku} AND shelf = #{shelf}")
    int countOn(@Param("sku") String sku, @Param("shelf") String shelf);

    @Select("SELECT COUNT(*) FROM inventory WHERE sku = #{sku}")
    int count(@Param("sku") String sku);
}

class Statements {
    private static final FencedStatement GRADE = FencedStatement.update(
            "UPDATE inventory SET grade = :grade, writer_epoch = :epoch WHERE sku = :sku AND writer_epoch < :epoch",
            FencedRows.of("inventory").ofOneJob().where("sku = :sku"));

    @FencedWrite("inventory")
    void grade(String sku, dev.fencing.runtime.FencingToken token, javax.sql.DataSource source) throws Exception {
        GRADE.bind(token).set("sku", sku).set("grade", "A").execute(source).orThrow();
    }
}

class Shop {
    static final String CLOSED = "closed";

    JdbcTemplate jdbc;
    JdbcClient client;
    Items items;
    Shelves shelves;

    @FencedWrite("inventory")
    int close(String sku, @FencingEpoch long epoch) {
        return jdbc.update("UPDATE inventory SET state = 'closed', writer_epoch = ? WHERE sku = ? AND state = 'open' AND writer_epoch < ?", epoch, sku, epoch);
    }

    @FencedWrite("inventory")
    int set(String sku, String state, @FencingEpoch long epoch) {
        return jdbc.update("UPDATE inventory SET state = ?, writer_epoch = ? WHERE sku = ? AND writer_epoch < ?", state, epoch, sku, epoch);
    }

    int setOrLog(String sku, String state, @FencingEpoch long epoch) {
        return set(sku, state, epoch);
    }

    @FencedWrite("inventory")
    int clearInState(String sku, String value, @FencingEpoch long epoch) {
        return jdbc.update("UPDATE inventory SET quantity = 0, writer_epoch = ? WHERE sku = ? AND state = ? AND writer_epoch < ?", epoch, sku, value, epoch);
    }

    @FencedWrite("inventory")
    int clearInPhase(String sku, String value, @FencingEpoch long epoch) {
        return jdbc.update("UPDATE inventory SET quantity = 0, writer_epoch = ? WHERE sku = ? AND life_cycle = ? AND writer_epoch < ?", epoch, sku, value, epoch);
    }

    @FencedWrite("inventory")
    int clearInGrade(String sku, String value, @FencingEpoch long epoch) {
        return jdbc.update("UPDATE inventory SET quantity = 0, writer_epoch = ? WHERE sku = ? AND grade = ? AND writer_epoch < ?", epoch, sku, value, epoch);
    }

    @FencedWrite("inventory")
    int clearInShop(String sku, String value, @FencingEpoch long epoch) {
        return jdbc.update("UPDATE inventory SET quantity = 0, writer_epoch = ? WHERE sku = ? AND shop = ? AND writer_epoch < ?", epoch, sku, value, epoch);
    }

    boolean exists(String sku) {
        return jdbc.queryForObject("SELECT COUNT(*) FROM inventory WHERE sku = ?", Integer.class, sku) > 0;
    }

    int countIn(String sku, String shop) {
        return jdbc.queryForObject("SELECT COUNT(*) FROM inventory WHERE sku = ? AND shop = ?", Integer.class, sku, shop);
    }

    boolean isOpen(String sku) {
        return client.sql("SELECT 1 FROM inventory WHERE sku = :sku AND state = 'open'").param("sku", sku).query(Long.class).optional().isPresent();
    }

    // expect: none
    void byKey(List<String> skus, String value, @FencingEpoch long epoch) {
        for (String sku : skus) {
            if (close(sku, epoch) == 0 && exists(sku)) throw new IllegalStateException();
        }
    }

    // expect: FencedOutSwallowed
    void byAssignedColumn(List<String> skus, String value, @FencingEpoch long epoch) {
        for (String sku : skus) {
            if (close(sku, epoch) == 0 && isOpen(sku)) throw new IllegalStateException();
        }
    }

    // expect: FencedOutSwallowed
    void byColumnOfAnotherWrite(List<String> skus, String value, @FencingEpoch long epoch) {
        for (String sku : skus) {
            if (clearInState(sku, value, epoch) == 0 && jdbc.queryForObject("SELECT COUNT(*) FROM inventory WHERE sku = ? AND state = ?", Integer.class, sku, value) > 0) throw new IllegalStateException();
        }
    }

    // expect: FencedOutSwallowed
    void byDerivedQuery(List<String> skus, String value, @FencingEpoch long epoch) {
        for (String sku : skus) {
            if (clearInState(sku, value, epoch) == 0 && items.existsBySkuAndState(sku, value)) throw new IllegalStateException();
        }
    }

    // expect: FencedOutSwallowed
    void byColumnThatJpqlAssigns(List<String> skus, String value, @FencingEpoch long epoch) {
        for (String sku : skus) {
            if (clearInPhase(sku, value, epoch) == 0 && jdbc.queryForObject("SELECT COUNT(*) FROM inventory WHERE sku = ? AND life_cycle = ?", Integer.class, sku, value) > 0) throw new IllegalStateException();
        }
    }

    // expect: FencedOutSwallowed
    void byColumnOfAFencedStatement(List<String> skus, String value, @FencingEpoch long epoch) {
        for (String sku : skus) {
            if (clearInGrade(sku, value, epoch) == 0 && jdbc.queryForObject("SELECT COUNT(*) FROM inventory WHERE sku = ? AND grade = ?", Integer.class, sku, value) > 0) throw new IllegalStateException();
        }
    }

    // expect: none
    void byColumnThatNoJobAssigns(List<String> skus, String value, @FencingEpoch long epoch) {
        for (String sku : skus) {
            if (clearInShop(sku, value, epoch) == 0 && jdbc.queryForObject("SELECT COUNT(*) FROM inventory WHERE sku = ? AND shop = ?", Integer.class, sku, value) > 0) throw new IllegalStateException();
        }
    }

    // expect: FencedOutSwallowed
    void byColumnThatAMapperAssigns(List<String> skus, String value, @FencingEpoch long epoch) {
        for (String sku : skus) {
            if (shelves.move(sku, value, "top", epoch) == 0 && shelves.countOn(sku, value) > 0) throw new IllegalStateException();
        }
    }

    // expect: none
    void literalForAMapper(List<String> skus, String value, @FencingEpoch long epoch) {
        for (String sku : skus) {
            if (shelves.move(sku, value, "top", epoch) == 0 && shelves.count(sku) > 0) throw new IllegalStateException();
        }
    }

    // expect: none
    void literalForARepository(List<String> skus, String value, @FencingEpoch long epoch) {
        for (String sku : skus) {
            if (items.advance(sku, "sold", epoch) == 0 && items.existsById(sku)) throw new IllegalStateException();
        }
    }

    // expect: none
    void literal(List<String> skus, String value, @FencingEpoch long epoch) {
        for (String sku : skus) {
            if (set(sku, "closed", epoch) == 0 && exists(sku)) throw new IllegalStateException();
        }
    }

    // expect: none
    void literalLikeSql(List<String> skus, String value, @FencingEpoch long epoch) {
        for (String sku : skus) {
            if (set(sku, "update failed", epoch) == 0 && exists(sku)) throw new IllegalStateException();
        }
    }

    // expect: none
    void constantThroughAHelper(List<String> skus, String value, @FencingEpoch long epoch) {
        for (String sku : skus) {
            if (setOrLog(sku, CLOSED, epoch) == 0 && exists(sku)) throw new IllegalStateException();
        }
    }

    // expect: none
    void literalsInAVariable(List<String> skus, String value, @FencingEpoch long epoch) {
        for (String sku : skus) {
            String state = value.isEmpty() ? "open" : CLOSED;
            if (set(sku, state, epoch) == 0 && exists(sku)) throw new IllegalStateException();
        }
    }

    // expect: none
    void literalInBoth(List<String> skus, String value, @FencingEpoch long epoch) {
        for (String sku : skus) {
            if (clearInShop(sku, "north", epoch) == 0 && countIn(sku, "north") > 0) throw new IllegalStateException();
        }
    }

    // expect: FencedOutSwallowed
    void otherLiteral(List<String> skus, String value, @FencingEpoch long epoch) {
        for (String sku : skus) {
            if (clearInShop(sku, "north", epoch) == 0 && countIn(sku, "south") > 0) throw new IllegalStateException();
        }
    }

    // expect: FencedOutSwallowed
    void literalAndOtherKey(List<String> skus, String value, @FencingEpoch long epoch) {
        for (String sku : skus) {
            if (set(sku, "closed", epoch) == 0 && exists(value)) throw new IllegalStateException();
        }
    }
}
