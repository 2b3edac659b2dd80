package shop;

import jakarta.persistence.AttributeConverter;
import jakarta.persistence.Convert;
import jakarta.persistence.EmbeddedId;
import jakarta.persistence.Entity;
import jakarta.persistence.EntityManager;
import jakarta.persistence.FetchType;
import jakarta.persistence.Id;
import jakarta.persistence.ManyToOne;
import jakarta.persistence.MappedSuperclass;
import jakarta.persistence.OneToMany;
import jakarta.persistence.Table;
import java.io.Serializable;
import java.util.List;
import lombok.EqualsAndHashCode;
import org.hibernate.annotations.Mutability;
import org.hibernate.type.descriptor.java.Immutability;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.transaction.annotation.Transactional;

@MappedSuperclass
abstract class Claimable {
    @Id Long id;
    String status;
    long leaseEpoch;
}

class Text {
    final String value;

    Text(String value) { this.value = value; }

    static class AsString implements AttributeConverter<Text, String> {
        public String convertToDatabaseColumn(Text text) { return text.value; }
        public Text convertToEntityAttribute(String value) { return new Text(value); }
    }
}

@EqualsAndHashCode
class ComparedText {
    final String value;

    ComparedText(String value) { this.value = value; }

    static class AsString implements AttributeConverter<ComparedText, String> {
        public String convertToDatabaseColumn(ComparedText text) { return text.value; }
        public ComparedText convertToEntityAttribute(String value) { return new ComparedText(value); }
    }
}

@Entity
@Table(name = "jobs")
class DirtyJob extends Claimable {
    @Convert(converter = Text.AsString.class) Text text;
}

@Entity
@Table(name = "jobs")
class JobWithEquals extends Claimable {
    @Convert(converter = ComparedText.AsString.class) ComparedText text;
}

@Entity
@Table(name = "jobs")
class JobWithImmutableText extends Claimable {
    @Convert(converter = Text.AsString.class) @Mutability(Immutability.class) Text text;
}

// Hibernate embeds the class of an @EmbeddedId even without @Embeddable, and never updates a key.
class JobKey implements Serializable {
    Long id;
}

@Entity
@Table(name = "jobs")
class JobWithEmbeddedKey {
    @EmbeddedId JobKey key;
    String status;
    long leaseEpoch;
}

@Entity
class EagerReceipt {
    @Id Long id;
    @ManyToOne DirtyJob job;
}

@Entity
class LazyReceipt {
    @Id Long id;
    @ManyToOne(fetch = FetchType.LAZY) DirtyJob job;
}

@Entity
class EagerBatch {
    @Id Long id;
    @OneToMany(fetch = FetchType.EAGER) List<DirtyJob> jobs;
}

@Entity
class LazyBatch {
    @Id Long id;
    @OneToMany List<DirtyJob> jobs;
}

/** Hibernate updates a loaded job, and so writes back its epoch, if a converted value never equals its copy. */
class Reads {
    @Autowired EntityManager entities;

    @Transactional
    public boolean hasDirtyJob(long id) {
        // expect: UnfencedAcknowledgement
        return entities.find(DirtyJob.class, id) != null;
    }

    @Transactional
    public boolean hasJobWithEquals(long id) {
        // expect: none
        return entities.find(JobWithEquals.class, id) != null;
    }

    @Transactional
    public boolean hasJobWithImmutableText(long id) {
        // expect: none
        return entities.find(JobWithImmutableText.class, id) != null;
    }

    @Transactional
    public boolean hasJobWithEmbeddedKey(JobKey id) {
        // expect: none
        return entities.find(JobWithEmbeddedKey.class, id) != null;
    }

    @Transactional
    public boolean hasEagerReceipt(long id) {
        // expect: UnfencedAcknowledgement
        return entities.find(EagerReceipt.class, id) != null;
    }

    @Transactional
    public boolean hasLazyReceipt(long id) {
        // expect: none
        return entities.find(LazyReceipt.class, id) != null;
    }

    @Transactional
    public boolean hasEagerBatch(long id) {
        // expect: UnfencedAcknowledgement
        return entities.find(EagerBatch.class, id) != null;
    }

    @Transactional
    public boolean hasLazyBatch(long id) {
        // expect: none
        return entities.find(LazyBatch.class, id) != null;
    }
}
