package example;

import dev.fencing.annotations.NonJobWriter;
import jakarta.persistence.*;
import java.util.List;
import org.springframework.data.jpa.repository.JpaRepository;
import org.springframework.data.jpa.repository.Modifying;
import org.springframework.data.jpa.repository.Query;
import org.springframework.scheduling.annotation.Scheduled;

@Entity
class Album {
    @Id Long id;
    @ElementCollection @CollectionTable(name = "album_tag") List<String> tags;
}

@Entity
class Song {
    @Id Long id;
}

@Entity
class Draft {
    @Id Long id;
}

interface Clearable<T> extends JpaRepository<T, Long> {
    @Modifying
    @Query("DELETE FROM #{#entityName} e")
    void wipe();
}

interface Songs extends Clearable<Song> {}

interface Drafts extends Clearable<Draft> {}

class Cleaning {
    Drafts drafts;
    Drafts otherDrafts;
    Songs songs;
    EntityManager entities;

    @Scheduled(fixedDelay = 1)
    void inALoop() {
        // expect: UnfencedWrite
        for (var each : List.of(drafts, songs)) each.wipe();
    }

    @Scheduled(fixedDelay = 1)
    void inALambda() {
        // expect: UnfencedWrite
        List.of(drafts, songs).forEach(each -> each.wipe());
    }

    @Scheduled(fixedDelay = 1)
    void byReference() {
        // expect: UnverifiableWrite
        List.of(drafts, songs).forEach(Clearable::wipe);
    }

    @Scheduled(fixedDelay = 1)
    void byChoice() {
        // expect: UnfencedWrite
        (drafts.count() > 0 ? drafts : songs).wipe();
    }

    @Scheduled(fixedDelay = 1)
    void onlyDrafts() {
        // expect: none
        for (var each : List.of(drafts, otherDrafts)) each.wipe();
    }

    @NonJobWriter(tables = "album", reason = "an editor's request")
    public void withoutTheTags() {
        // expect: UnfencedWrite
        entities.createQuery("DELETE FROM Album a").executeUpdate();
    }

    @NonJobWriter(tables = {"album", "album_tag"}, reason = "an editor's request")
    public void withTheTags() {
        // expect: none
        entities.createQuery("DELETE FROM Album a").executeUpdate();
    }
}
