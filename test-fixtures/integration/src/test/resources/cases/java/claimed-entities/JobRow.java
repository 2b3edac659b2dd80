import jakarta.persistence.*;

@Entity
@Table(name = "jobs")
class JobRow {
    @Id long id;
    String status;
    long attempts;

    @Column(name = "lease_epoch")
    long generation;

    long getGeneration() {
        return generation;
    }
}
