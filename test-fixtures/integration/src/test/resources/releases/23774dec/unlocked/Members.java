import dev.fencing.annotations.*;
import jakarta.persistence.*;
import org.hibernate.annotations.DynamicUpdate;
import org.springframework.data.jpa.repository.JpaRepository;
import org.springframework.transaction.annotation.Transactional;

@Entity @DynamicUpdate @FencedTable(value = "member", fence = Fence.TRANSACTION)
class Member {
    @Id Long id;
    int points;
    String note;
    void setNote(String note) { this.note = note; }
    void setPoints(int points) { this.points = points; }
}

interface Members extends JpaRepository<Member, Long> {}

class Desk {
    Members members;
    @NonJobWriter(tables = "member", reason = "Staff correct the points") @Transactional
    public void reset(long id) { members.findById(id).orElseThrow().setPoints(0); }
}

class Bonuses {
    Members members;
    public void grant() {
        for (Member each : members.findAll()) {
            each.setNote("seen");
            each.setPoints(each.points + 1);
        }
    }
}

class Nightly {
    Bonuses bonuses;
    @FencedJob("nightly") @Transactional
    public void run() { bonuses.grant(); }
}
