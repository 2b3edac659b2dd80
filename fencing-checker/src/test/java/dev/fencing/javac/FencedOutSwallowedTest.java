package dev.fencing.javac;

import org.junit.jupiter.api.Test;

/** The check {@link FencedOutSwallowed}. */
final class FencedOutSwallowedTest {

    @Test
    void identification() {
        Compiling.with(FencedOutSwallowed.class)
                .addSourceLines("A.java", Compiling.inA("""
                        @FencedWrite("inventory")
                        int clear(FencingToken token) {
                          return jdbc.update("DELETE FROM inventory WHERE writer_epoch < ?", token.epoch());
                        }

                        void goesOn(FencingToken token) {
                          for (int shelf = 0; shelf < 9; shelf++) {
                            try {
                              if (clear(token) == 0) {
                                throw new IllegalStateException();
                              }
                            // BUG: Diagnostic contains: catches the exception of a rejected write
                            } catch (FencedOutException e) {
                              continue;
                            }
                          }
                        }
                        """))
                .doTest();
    }

    @Test
    void theFixGivesAnUnnamedExceptionAName() {
        Compiling.with(FencedOutSwallowed.class)
                .addSourceLines("A.java", Compiling.inA("""
                        @FencedWrite("inventory")
                        void clear(FencingToken token) {
                          if (jdbc.update("DELETE FROM inventory WHERE writer_epoch < ?", token.epoch()) == 0) {
                            throw new IllegalStateException();
                          }
                        }

                        void catchesIt(FencingToken token) {
                          for (int shelf = 0; shelf < 9; shelf++) {
                            try {
                              clear(token);
                            // BUG: Diagnostic contains: fix: Name the exception, and rethrow it.
                            } catch (IllegalStateException _) {
                              continue;
                            }
                          }
                        }

                        void catchesAll(FencingToken token) {
                          for (int shelf = 0; shelf < 9; shelf++) {
                            try {
                              clear(token);
                            // BUG: Diagnostic contains: catch (IllegalStateException e) { throw e; }
                            } catch (RuntimeException _) {
                              continue;
                            }
                          }
                        }
                        """))
                .doTest();
    }

    @Test
    void endsTheExecution() {
        Compiling.with(FencedOutSwallowed.class)
                .addSourceLines("A.java", Compiling.inA("""
                        @FencedWrite("inventory")
                        int clear(FencingToken token) {
                          return jdbc.update("DELETE FROM inventory WHERE writer_epoch < ?", token.epoch());
                        }

                        void quietly(FencingToken token) {
                          try {
                            if (clear(token) == 0) {
                              throw new IllegalStateException();
                            }
                          } catch (FencedOutException e) {
                            return;
                          }
                        }

                        void loudly(FencingToken token) {
                          try {
                            if (clear(token) == 0) {
                              throw new IllegalStateException();
                            }
                          } catch (FencedOutException e) {
                            System.err.println("superseded");
                            throw e;
                          }
                        }
                        """))
                .doTest();
    }

    @Test
    void allowance() {
        Compiling.with(FencedOutSwallowed.class)
                .addSourceLines("A.java", Compiling.inA("""
                        @FencedWrite("inventory")
                        int clear(FencingToken token) {
                          return jdbc.update("DELETE FROM inventory WHERE writer_epoch < ?", token.epoch());
                        }

                        @SuppressWarnings("FencedOutSwallowed")
                        void goesOn(FencingToken token) {
                          for (int shelf = 0; shelf < 9; shelf++) {
                            try {
                              if (clear(token) == 0) {
                                throw new IllegalStateException();
                              }
                            } catch (FencedOutException e) {
                              continue;
                            }
                          }
                        }
                        """))
                .doTest();
    }
}
