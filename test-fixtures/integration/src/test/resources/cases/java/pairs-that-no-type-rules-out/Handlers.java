package shop;

import dev.fencing.annotations.FencedJob;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.scheduling.annotation.Scheduled;

/** Only one implementation writes. A call reaches it unless its type arguments are certainly others. */
public class Handlers {
    interface Form {}

    static class Parcel implements Form {}

    static class Express extends Parcel {}

    static class Letter implements Form {}

    interface Handler<F, K> {
        void handle(F form, K key);
    }

    abstract static class ByNumber<F> implements Handler<F, Long> {}

    static class Parcels extends ByNumber<Parcel> {
        JdbcTemplate jdbc;

        @Override
        public void handle(Parcel form, Long key) {
            jdbc.update("DELETE FROM parcel WHERE id = ?", key);
        }
    }

    static class Letters extends ByNumber<Letter> {
        @Override
        public void handle(Letter form, Long key) {}
    }

    static class ParcelsByName implements Handler<Parcel, String> {
        @Override
        public void handle(Parcel form, String key) {}
    }

    public static class Timers<T> {
        Handler<Parcel, Long> parcels;
        Handler<Letter, Long> letters;
        Handler<Parcel, String> byName;
        Handler<? super Express, Long> express;
        Handler<? extends Form, Long> forms;
        Handler<T, Long> any;

        @SuppressWarnings("rawtypes")
        Handler raw;

        boolean isLetter;

        @FencedJob(value = "parcels", transactions = FencedJob.Transactions.ONE)
        public void fenced() {
            parcels.handle(new Parcel(), 1L);
        }

        // expect: none
        @Scheduled(fixedDelay = 1000)
        void others() {
            letters.handle(new Letter(), 1L);
            byName.handle(new Parcel(), "tea");
        }

        @Scheduled(fixedDelay = 1000)
        void sameArguments() {
            // expect: UnfencedWrite
            parcels.handle(new Parcel(), 1L);
        }

        @Scheduled(fixedDelay = 1000)
        void lowerBound() {
            // expect: UnfencedWrite
            express.handle(new Express(), 1L);
        }

        @Scheduled(fixedDelay = 1000)
        void upperBound() {
            // expect: UnfencedWrite
            forms.handle(null, 1L);
        }

        @Scheduled(fixedDelay = 1000)
        void typeVariable() {
            // expect: UnfencedWrite
            any.handle(null, 1L);
        }

        @Scheduled(fixedDelay = 1000)
        @SuppressWarnings("unchecked")
        void rawType() {
            // expect: UnfencedWrite
            raw.handle(new Parcel(), 1L);
        }

        @Scheduled(fixedDelay = 1000)
        void eitherReceiver() {
            // expect: UnfencedWrite
            (isLetter ? letters : parcels).handle(null, 1L);
        }
    }
}
