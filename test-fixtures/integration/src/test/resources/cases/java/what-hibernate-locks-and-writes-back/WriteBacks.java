package shop;

import jakarta.persistence.*;
import java.util.List;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.data.jpa.repository.JpaRepository;
import org.springframework.transaction.annotation.Transactional;

@Entity
class Receipt {
    @Id Long id;
    String text;
    @ManyToOne(cascade = CascadeType.ALL) JobRow job;
}

@Entity
class Folder {
    @Id @GeneratedValue Long id;
    @OneToMany(cascade = CascadeType.MERGE) List<Receipt> receipts;
}

@Entity
class Memo {
    @Id Long id;
    @ManyToOne(cascade = CascadeType.PERSIST) JobRow job;
}

interface Folders extends JpaRepository<Folder, Long> {}

class Text {
    String value;
}

record Letter(Text text) {}

record Subject(String text) {}

@Entity
@Table(name = "mails")
class Mail extends Claimable {
    @Convert Letter letter;
}

@Entity
@Table(name = "mails")
class ShortMail extends Claimable {
    @Convert Subject subject;
}

@Entity
@Table(name = "mails")
@org.hibernate.annotations.DynamicUpdate
class DynamicMail extends Claimable {
    @Convert Text text;
}

@Entity
class Attachment {
    @Id Long id;
    @ManyToOne Mail mail;
}

@Entity
@Table(name = "tasks")
class Task extends Claimable {
    @Version Long version;
}

@Entity
@Table(name = "tasks")
class TaskAtZero extends Claimable {
    @Version Long version = 0L;
}

interface Tasks extends JpaRepository<Task, Long> {}

interface TasksAtZero extends JpaRepository<TaskAtZero, Long> {}

/** Hibernate writes all columns of a job, and so an old epoch, although the code changes none. */
class WriteBacks {
    @Autowired EntityManager entities;
    @Autowired Folders folders;
    @Autowired Tasks tasks;
    @Autowired TasksAtZero tasksAtZero;

    @Transactional
    public void mergesCopy(JobRow copy) {
        Receipt receipt = new Receipt();
        receipt.job = copy;
        // expect: UnfencedAcknowledgement
        entities.merge(receipt);
    }

    @Transactional
    public void mergesLoadedJob(JobRow copy) {
        Receipt receipt = new Receipt();
        receipt.job = entities.find(JobRow.class, copy.id);
        entities.merge(receipt);
    }

    @Transactional
    public void doesNotCascade(Memo memo) {
        entities.merge(memo);
    }

    public void cascadesTwice(long id) {
        // expect: UnfencedAcknowledgement
        folders.save(folder(id));
    }

    @Transactional
    public void savesManagedParent(long id) {
        folders.save(folder(id));
    }

    @Transactional
    public Folder folder(long id) {
        return folders.findById(id).orElseThrow();
    }

    @Transactional
    public void persistsNewParent(List<Receipt> receipts) {
        Folder folder = new Folder();
        folder.receipts = receipts;
        folders.save(folder);
    }

    @Transactional
    public Object loads(long id) {
        // expect: UnfencedAcknowledgement
        return entities.find(Mail.class, id).letter;
    }

    @Transactional
    public Object queries() {
        // expect: UnfencedAcknowledgement
        return entities.createQuery("SELECT m FROM Mail m", Mail.class).getResultList();
    }

    @Transactional
    public Object loadsThroughAssociation(long id) {
        // expect: UnfencedAcknowledgement
        return entities.find(Attachment.class, id);
    }

    @Transactional
    public Object loadsUnderLock(long id) {
        return entities.find(Mail.class, id, LockModeType.PESSIMISTIC_WRITE);
    }

    @Transactional(readOnly = true)
    public Object loadsReadOnly(long id) {
        return entities.find(Mail.class, id);
    }

    @Transactional
    public Object loadsCleanEntities(long id) {
        return List.of(entities.find(ShortMail.class, id), entities.find(DynamicMail.class, id));
    }

    public void enqueues(long id) {
        Task task = new Task();
        task.id = id;
        tasks.save(task);
    }

    public void assignsVersion(long id) {
        Task task = new Task();
        task.id = id;
        task.version = 0L;
        // expect: UnfencedAcknowledgement
        tasks.save(task);
    }

    public void initialisesVersion(long id) {
        TaskAtZero task = new TaskAtZero();
        task.id = id;
        // expect: UnfencedAcknowledgement
        tasksAtZero.save(task);
    }
}
