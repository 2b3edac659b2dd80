import dev.fencing.annotations.*;
import jakarta.persistence.*;
import org.springframework.data.jpa.repository.JpaRepository;

@Entity
@FencedTable(value = "member", fence = Fence.TRANSACTION)
class Member {
    @Id Long id;
    int credit;
    boolean warned;

    void setCredit(int credit) { this.credit = credit; }
    void setWarned(boolean warned) { this.warned = warned; }
}

interface Members extends JpaRepository<Member, Long> {}
