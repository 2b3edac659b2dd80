package shop;

import jakarta.persistence.EntityManager;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.stereotype.Service;
import org.springframework.transaction.annotation.Propagation;
import org.springframework.transaction.annotation.Transactional;

/** No proof is tried from a caller of an isolated check, unless that caller may add something. */
@Service
class Callers {
    @Autowired Parcels parcels;
    @Autowired Outcomes outcomes;
    @Autowired JdbcTemplate jdbc;
    @Autowired EntityManager entities;

    @Transactional
    public void billsAfterIsolatedCheck(Claim claim) {
        outcomes.shipped(claim);
        // expect: UnfencedWrite
        jdbc.update("INSERT INTO invoice (parcel_id) VALUES (?)", claim.id());
    }

    @Transactional
    public void hasItsOwnCheckToo(Claim claim) {
        Parcel parcel = parcels.lock(claim.id()).orElseThrow();
        if (parcel.epoch != claim.epoch() || !parcel.status.equals("PACKING")) {
            outcomes.shipped(claim);
            return;
        }
        jdbc.update("INSERT INTO invoice (parcel_id) VALUES (?)", claim.id());
    }

    public void billsInCallback(Claim claim) {
        outcomes.whileHeld(claim, () -> jdbc.update("INSERT INTO invoice (parcel_id) VALUES (?)", claim.id()));
    }

    @Transactional
    public void billsAfterBypassedProxy(Claim claim) {
        requireHeld(claim);
        jdbc.update("INSERT INTO invoice (parcel_id) VALUES (?)", claim.id());
    }

    @Transactional(propagation = Propagation.REQUIRES_NEW)
    public void requireHeld(Claim claim) {
        Parcel parcel = parcels.lock(claim.id()).orElseThrow();
        if (parcel.epoch != claim.epoch() || !parcel.status.equals("PACKING")) throw new IllegalStateException();
    }

    @Transactional
    public void checksOutsideIsolatedWrite(Claim claim) {
        Parcel parcel = parcels.lock(claim.id()).orElseThrow();
        if (parcel.epoch != claim.epoch() || !parcel.status.equals("PACKING")) return;
        outcomes.note(claim);
    }

    @Transactional
    public void callsCheckWithoutStatus(Claim claim) {
        // expect: UnfencedAcknowledgement
        outcomes.billedInAny(claim);
    }

    @Transactional
    public void clearsAfterCommit(Claim claim) {
        outcomes.shipped(claim);
        entities.clear();
    }

    @Transactional
    public void clearsBeforeFlush(Claim claim) {
        outcomes.lostInSameTransaction(claim);
        entities.clear();
    }

    @Transactional
    public void clearsInCallback(Claim claim) {
        outcomes.returnedAround(claim, () -> entities.clear());
    }
}
