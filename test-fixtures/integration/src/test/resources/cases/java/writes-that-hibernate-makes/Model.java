package cases.hibernate;

import dev.fencing.annotations.Fence;
import dev.fencing.annotations.FencedTable;
import jakarta.persistence.*;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;

@Entity
@FencedTable(fence = Fence.TRANSACTION)
class Account {
    @Id Long id;
    long total;
    long changed;
    @Version long version;

    @PreUpdate
    void stamp() {
        changed++;
    }
}

@Entity
class Memo {
    @Id Long id;
    @Version long version;
    String text;
    long changed;
    @ManyToOne Account account;

    @PrePersist
    @PreUpdate
    void stamp() {
        changed++;
    }
}

@Entity
@EntityListeners(Totals.class)
class Booking {
    @Id Long id;
    long amount;
    @ManyToOne Account account;
}

class Totals {
    @PrePersist
    @PostUpdate
    void add(Booking booking) {
        booking.account.total += booking.amount;
    }
}

@MappedSuperclass
abstract class Detachable {
    @Id Long id;
    @ManyToOne Booking booking;

    @PreRemove
    void detach() {
        booking.amount = 0;
    }
}

@Entity
class Receipt extends Detachable {
    String text;
}

@Entity
class Folder {
    @Id Long id;
    @OneToMany(cascade = CascadeType.REMOVE) List<Receipt> receipts = new ArrayList<>();
}

@Entity
class Course {
    @Id Long id;
    boolean closed;
    @ManyToMany(mappedBy = "courses") Set<Student> students = new HashSet<>();
}

@Entity
class Student {
    @Id Long id;
    @ManyToMany @JoinTable(name = "enrolment") Set<Course> courses = new HashSet<>();
}

@Entity
class Author {
    @Id Long id;
    String name;
    @ElementCollection Set<String> tags = new HashSet<>();
}
