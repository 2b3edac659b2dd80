package com.example.hotel;

import dev.fencing.runtime.FencingToken;
import org.springframework.web.client.RestClient;
import org.springframework.web.service.annotation.GetExchange;
import org.springframework.web.service.annotation.PostExchange;

record Cancellations(Confirmations bookings, Guests guests, Payments payments) {

    interface Guests {
        void tell(long booking);

        String name(long booking);
    }

    record HttpGuests(RestClient http) implements Guests {
        @Override
        public void tell(long booking) {
            send(booking);
        }

        private void send(long booking) {
            http.post().uri("/mail").body(booking).retrieve().toBodilessEntity();
        }

        @Override
        public String name(long booking) {
            return http.get().uri("/name").retrieve().body(String.class);
        }
    }

    interface Payments {
        @PostExchange("/refunds")
        void refund(long booking);

        @GetExchange("/balance")
        long balance(long booking);
    }

    // expect: FencedOutSwallowed
    void throughAnInterface(long booking, FencingToken token) {
        if (bookings.markConfirmed(booking, token) == 0) {
            System.err.println("unchanged");
        }
        guests.tell(booking);
    }

    // expect: FencedOutSwallowed
    void throughADeclaredClient(long booking, FencingToken token) {
        if (bookings.markConfirmed(booking, token) == 0) {
            System.err.println("unchanged");
        }
        payments.refund(booking);
    }

    // expect: FencedOutSwallowed
    void alertedAndContinued(long booking, FencingToken token) {
        if (bookings.markConfirmed(booking, token) == 0) {
            guests.tell(booking);
        }
        payments.refund(booking);
    }

    // expect: none
    void onlyReadsFollow(long booking, FencingToken token) {
        if (bookings.markConfirmed(booking, token) == 0) {
            System.err.println("unchanged");
        }
        System.out.println(guests.name(booking) + payments.balance(booking));
    }

    // expect: none
    void stopped(long booking, FencingToken token) {
        if (bookings.markConfirmed(booking, token) == 0) {
            guests.tell(booking);
            return;
        }
        payments.refund(booking);
    }
}
