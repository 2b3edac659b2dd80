package com.example.mailer.store;

/** A library of the team's own reports database errors with this. */
public class StoreException extends RuntimeException {}
