package example;

import jakarta.persistence.EntityManager;

// No statement shows the kind of lease: only the declarations do.
class Reaper {
    EntityManager entities;

    // expect: UnfencedAcknowledgement
    int reapEveryBeat() {
        return entities.createQuery("update Beat b set b.status = 'pending' where b.markedAt < current_timestamp")
                .executeUpdate();
    }

    // expect: UnfencedAcknowledgement
    int deleteEveryBeat() {
        return entities.createQuery("delete from Beat b where b.markedAt < current_timestamp").executeUpdate();
    }

    // expect: none
    int reapOldBeats() {
        return entities.createQuery(
                        "update Beat b set b.status = 'pending' where b.markedAt < current_timestamp - 60 second")
                .executeUpdate();
    }

    // expect: none
    int reapExpiredLeases() {
        return entities.createQuery("update Lease l set l.status = 'pending' where l.markedAt < current_timestamp")
                .executeUpdate();
    }
}
