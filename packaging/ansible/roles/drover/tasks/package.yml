---
- name: Create a directory for the package
  ansible.builtin.tempfile:
    state: directory
  register: drover_upload

- name: Install the package
  vars:
    drover_uploaded: "{{ drover_upload.path }}/{{ drover_package | basename }}"
  block:
    - name: Copy the package
      ansible.builtin.copy:
        src: "{{ drover_package }}"
        dest: "{{ drover_uploaded }}"
        mode: "0644"

    - name: Update the package lists
      ansible.builtin.apt:
        update_cache: true
        cache_valid_time: 3600
      when: ansible_facts.os_family == 'Debian' and drover_update_cache | bool

    # The modules for apt and dnf skip another build of the installed version.
    - name: Install with apt # noqa: command-instead-of-module
      ansible.builtin.command: >-
        apt-get install --yes --reinstall --no-remove -o DPkg::Lock::Timeout=120 -o DPkg::Options::=--force-confold
        {{ drover_uploaded | quote }}
      environment:
        DEBIAN_FRONTEND: noninteractive
        # needrestart must not restart the cluster's services
        NEEDRESTART_SUSPEND: "1"
      changed_when: true
      when: ansible_facts.os_family == 'Debian'

    - name: Install with dnf
      ansible.builtin.dnf:
        name: "{{ drover_uploaded }}"
        disable_gpg_check: true
      register: drover_dnf
      when: ansible_facts.os_family == 'RedHat'

    - name: Install another build of the same version with dnf
      ansible.builtin.command: dnf reinstall --assumeyes {{ drover_uploaded | quote }}
      changed_when: true
      when: ansible_facts.os_family == 'RedHat' and not drover_dnf.changed

    - name: Record the checksum of the package
      ansible.builtin.copy:
        content: "{{ drover_package_file.stat.checksum }}\n"
        dest: "{{ drover_checksum_file }}"
        mode: "0644"
  always:
    - name: Delete the copy of the package
      ansible.builtin.file:
        path: "{{ drover_upload.path }}"
        state: absent
