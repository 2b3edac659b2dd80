package cases.base;

import dev.fencing.annotations.Fence;
import dev.fencing.annotations.FencedTable;
import jakarta.persistence.Entity;
import jakarta.persistence.Id;
import jakarta.persistence.MappedSuperclass;
import org.springframework.data.jpa.repository.JpaRepository;
import org.springframework.data.jpa.repository.Modifying;
import org.springframework.data.jpa.repository.Query;
import org.springframework.data.repository.NoRepositoryBean;
import org.springframework.scheduling.annotation.Scheduled;

@MappedSuperclass
abstract class Row {
    @Id Long id;
    boolean hidden;
}

@Entity
@FencedTable(fence = Fence.TRANSACTION)
class Bill extends Row {}

@Entity
class Sketch extends Row {}

@NoRepositoryBean
interface Rows<T extends Row> extends JpaRepository<T, Long> {
    @Modifying
    @Query("UPDATE #{#entityName} e SET e.hidden = true")
    void hide();

    @Modifying
    @Query("DELETE FROM Bill b WHERE b.id IN (SELECT e.id FROM #{#entityName} e)")
    void dropBills();
}

interface Bills extends Rows<Bill> {}

interface Sketches extends Rows<Sketch> {}

class Jobs {
    Bills bills;
    Sketches sketches;
    Rows<?> any;

    @Scheduled(fixedDelay = 1000)
    void ofBills() {
        bills.hide();
    }

    @Scheduled(fixedDelay = 1000)
    void ofSketches() {
        sketches.count();
    }

    @Scheduled(fixedDelay = 1000)
    void namesTheEntity() {
        sketches.dropBills();
    }

    @Scheduled(fixedDelay = 1000)
    void ofAny() {
        any.hide();
    }
}
