package shop;

import java.util.concurrent.Executor;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.stereotype.Service;
import org.springframework.transaction.annotation.Transactional;

/** Each load spoils a later lock, also if paths are joined or a call is reused. */
@Service
class Loads {
    @Autowired Parcels parcels;
    @Autowired Outcomes outcomes;
    @Autowired JdbcTemplate jdbc;
    @Autowired Executor pool;

    @Transactional
    public void onSecondBranch(Claim claim, boolean isCached) {
        if (isCached) {
            System.out.println("cached");
        } else {
            parcels.findById(claim.id());
        }
        Parcel parcel = parcels.lock(claim.id()).orElseThrow();
        if (parcel.epoch != claim.epoch() || !parcel.status.equals("PACKING")) return;
        // expect: UnfencedWrite
        jdbc.update("INSERT INTO invoice (parcel_id) VALUES (?)", claim.id());
    }

    @Transactional
    public void onBranchThatLeaves(Claim claim, boolean isPreview) {
        if (preview(claim, isPreview)) return;
        Parcel parcel = parcels.lock(claim.id()).orElseThrow();
        if (parcel.epoch != claim.epoch() || !parcel.status.equals("PACKING")) return;
        jdbc.update("INSERT INTO invoice (parcel_id) VALUES (?)", claim.id());
    }

    private boolean preview(Claim claim, boolean isWanted) {
        if (!isWanted) return false;
        System.out.println(parcels.findById(claim.id()));
        return true;
    }

    /** A load on one path of an isolated callee spoils its lock, whoever calls it. */
    @Transactional
    public void inIsolatedCallee(Claim claim, boolean isCached) {
        outcomes.billedAfterLoad(claim, isCached);
    }

    /** The callback is interpreted for the path that returns, and reused for the one that goes on. */
    @Transactional
    public void inReusedCallback(Claim claim) {
        boolean isRenewed = jdbc.update(
                        "UPDATE parcel SET lease_until = now() + interval '1 minute' WHERE id = ? AND epoch = ? AND status = 'PACKING'",
                        claim.id(), claim.epoch()) == 1;
        pool.execute(() -> peek(claim));
        if (isRenewed) return;
        Parcel parcel = parcels.lock(claim.id()).orElseThrow();
        if (parcel.epoch != claim.epoch() || !parcel.status.equals("PACKING")) return;
        // expect: UnfencedWrite
        jdbc.update("INSERT INTO invoice (parcel_id) VALUES (?)", claim.id());
    }

    private void peek(Claim claim) {
        if (parcels.findById(claim.id()).isPresent()) return;
        throw new IllegalStateException();
    }

    @Transactional
    public void beforeCallbackWithOwnContext(Claim claim) {
        parcels.findById(claim.id());
        pool.execute(() -> outcomes.shipped(claim));
    }

    /** The callback starts without the marks of its caller, which must keep them. */
    @Transactional
    public void beforeCallbackAndLock(Claim claim) {
        parcels.findById(claim.id());
        pool.execute(() -> System.out.println(claim));
        Parcel parcel = parcels.lock(claim.id()).orElseThrow();
        if (parcel.epoch != claim.epoch() || !parcel.status.equals("PACKING")) return;
        // expect: UnfencedWrite
        jdbc.update("INSERT INTO invoice (parcel_id) VALUES (?)", claim.id());
    }
}
