package dev.fencing.runtime;

/** Lets the runtime's internal packages create the values whose constructors are not public. Not part of the API. */
public final class InternalAccess {

    private InternalAccess() {}

    public static FencingToken token(EpochCounter counter, JobId job, long epoch, String ticket) {
        return new FencingToken(counter, job, epoch, ticket);
    }

    public static String ticket(FencingToken token) {
        return token.ticket;
    }

    public static FencedOutException fencedOut(Acknowledgement refusal) {
        return FencedOutException.by(refusal);
    }

    public static LeaseLapsedException leaseLapsed(FencingToken token, String reason, Throwable... causes) {
        return new LeaseLapsedException(token, reason, causes);
    }

    public static OutcomeUnknownException outcomeUnknown(FencingToken token, Throwable cause) {
        return new OutcomeUnknownException(token, cause);
    }

    public static UnreportedCountException unreportedCount(int index) {
        return new UnreportedCountException(index);
    }

    public static UnsupportedDatabaseException unsupportedDatabase(String product) {
        return new UnsupportedDatabaseException(product);
    }
}
