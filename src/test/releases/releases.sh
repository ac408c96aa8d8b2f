# The releases and their commits. What any of them has stored must open, and what follows the manual of the last must work.
releases=(0.1.0=dd6e298 0.2.0=c1b0e533 0.3.0=cc1f9612 0.4.0=f2f68e68 0.5.0=2dab0802c 0.6.0=f2eba748 0.7.0=802a2d351)
