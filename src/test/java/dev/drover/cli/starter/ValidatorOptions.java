package dev.drover.cli.starter;

/** The options that the starters of validators require, with the key of the simulated one. */
public final class ValidatorOptions {
  public static final String ICON =
      " --data-directory /var/lib/goloop --follower-key-file /etc/goloop/follower.json"
          + " --validator-address hx2f48b49ca5e8990fddea4d901dc22cd993322ee8";
  public static final String COMETBFT =
      " --data-directory /var/lib/cometbft/data --follower-key-file /etc/cometbft/follower.json"
          + " --validator-address 2F48B49CA5E8990FDDEA4D901DC22CD993322EE8";
  public static final String ETHEREUM = " --watermark-program /usr/local/bin/write-watermark";

  private ValidatorOptions() {}
}
